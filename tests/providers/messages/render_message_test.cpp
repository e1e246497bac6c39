// How a message is formatted for each kind of receiver.
#include "providers/messages/render_message.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace tbx {
namespace {

using nlohmann::json;

Receiver receiver(ReceiverKind kind, const std::string& address = "https://example.org/secret") {
  return {.kind = kind, .address = address, .secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"};
}

Message drift() {
  return {.id = "ha-7",
          .kind = MessageKind::drift_opened,
          .urgency = Urgency::warning,
          .time_seconds = 1798034520,
          .cluster = "ha",
          .title = "ha: ha-worker-02 & 3 more differ",
          .things = {{"ha-worker-02", "4 CPUs, should be <2>"}, {"traefik", "*stopped*"}},
          .more_things = 2,
          .command = "tbx apply cluster.yaml"};
}

json body_of(ReceiverKind kind, const Message& message = drift()) {
  return json::parse(render_message(message, receiver(kind), 0).body);
}

struct Format {
  ReceiverKind kind;
  const char* body;
};

TEST(RenderMessage, ANotificationIsRenderedInEachReceiversFormat) {
  const Format formats[] = {
      {ReceiverKind::slack, R"({"text": "ha: ha-worker-02 &amp; 3 more differ", "blocks": [
        {"type": "header", "text": {"type": "plain_text", "emoji": false,
          "text": "ha: ha-worker-02 &amp; 3 more differ"}},
        {"type": "section", "text": {"type": "plain_text", "emoji": false,
          "text": "ha-worker-02: 4 CPUs, should be &lt;2&gt;\ntraefik: *stopped*\nand 2 more"}},
        {"type": "section", "text": {"type": "mrkdwn", "text": "`tbx apply cluster.yaml`"}}]})"},
      {ReceiverKind::discord, R"({"allowed_mentions": {"parse": []}, "embeds": [{
        "title": "ha: ha-worker-02 & 3 more differ", "color": 14721280, "timestamp": "2026-12-23T14:02:00Z",
        "description": "**ha-worker-02**: 4 CPUs, should be \\<2\\>\n**traefik**: \\*stopped\\*\n)"
                              R"(and 2 more\n`tbx apply cluster.yaml`"}]})"},
      {ReceiverKind::teams, R"({"type": "message", "attachments": [{
        "contentType": "application/vnd.microsoft.card.adaptive", "contentUrl": null, "content": {
        "$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard", "version": "1.4",
        "body": [
        {"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "ha: ha-worker-02 & 3 more differ",
          "weight": "bolder", "size": "medium", "color": "warning"}]},
        {"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "ha-worker-02", "weight": "bolder"},
          {"type": "TextRun", "text": ": 4 CPUs, should be <2>"}]},
        {"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "traefik", "weight": "bolder"},
          {"type": "TextRun", "text": ": *stopped*"}]},
        {"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "and 2 more"}]},
        {"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "tbx apply cluster.yaml",
          "fontType": "monospace"}]}]}}]})"},
      {ReceiverKind::ntfy,
       R"({"topic": "secret", "title": "ha: ha-worker-02 & 3 more differ", "priority": 4,
        "tags": ["warning"],
        "message": "ha-worker-02: 4 CPUs, should be <2>\ntraefik: *stopped*\nand 2 more\n\ntbx apply cluster.yaml"})"},
      {ReceiverKind::webhook, R"({"type": "drift.opened", "timestamp": "2026-12-23T14:02:00Z", "data": {
        "id": "ha-7", "cluster": "ha", "urgency": "warning", "title": "ha: ha-worker-02 & 3 more differ",
        "more_things": 2,
        "things": [{"name": "ha-worker-02", "text": "4 CPUs, should be <2>"}, {"name": "traefik", "text": "*stopped*"}],
        "command": "tbx apply cluster.yaml"}})"}};
  for (const Format& format : formats) EXPECT_EQ(body_of(format.kind), json::parse(format.body)) << format.body;
  EXPECT_EQ(render_toast(drift()),
            "<toast><visual><binding template=\"ToastGeneric\"><text>ha: ha-worker-02 &amp; 3 more differ</text>"
            "<text>ha-worker-02: 4 CPUs, should be &lt;2&gt;\ntraefik: *stopped*\nand 2 more</text>"
            "<text>tbx apply cluster.yaml</text></binding></visual></toast>");
}

TEST(RenderMessage, ANotificationWithOnlyATitleGetsNoEmptySections) {
  const Message trial{.id = "t", .title = "lab: a trial"};
  EXPECT_EQ(body_of(ReceiverKind::slack, trial)["blocks"].size(), 1U);
  EXPECT_EQ(body_of(ReceiverKind::ntfy, trial)["message"], "");
  EXPECT_EQ(render_toast(trial),
            "<toast><visual><binding template=\"ToastGeneric\"><text>lab: a trial</text></binding></visual></toast>");
}

TEST(RenderMessage, ALongNotificationFitsEachReceiversLimitsAndKeepsItsLastItem) {
  Message longest = drift();
  longest.things.clear();
  for (int i = 0; i < 10; ++i) {
    std::string text = "\x1b[31m<@everyone>*\"\xFF";
    for (int j = 0; j < 400; ++j) text += "<*\xE6\x97\xA5\xF0\x9F\x98\x80";
    longest.things.push_back({"node-" + std::to_string(i), text});
  }
  longest.title = longest.command = longest.things[0].text;
  const json slack = body_of(ReceiverKind::slack, longest);
  const json discord = body_of(ReceiverKind::discord, longest)["embeds"][0];
  const json ntfy = body_of(ReceiverKind::ntfy, longest);
  const auto size = [](const json& text) { return text.get<std::string>().size(); };
  EXPECT_LE(size(slack["blocks"][0]["text"]["text"]), 150U);
  EXPECT_LE(size(slack["blocks"][1]["text"]["text"]), 3000U);
  EXPECT_LE(size(discord["title"]), 256U);
  EXPECT_LE(size(discord["description"]), 4096U);
  EXPECT_LE(size(ntfy["message"]), 4096U);
  EXPECT_LE(render_message(longest, receiver(ReceiverKind::teams), 0).body.size(), 28'000U);
  EXPECT_LE(render_toast(longest).size(), 5000U);
  for (const json& text : {slack["blocks"][1]["text"]["text"], discord["description"], ntfy["message"]}) {
    EXPECT_NE(text.get<std::string>().find("node-9"), std::string::npos) << text;
    EXPECT_EQ(text.get<std::string>().find('\x1b'), std::string::npos) << text;
  }
}

TEST(RenderMessage, NotificationUrlsAreAdaptedForNtfyAndDiscord) {
  const auto url = [](ReceiverKind kind, const std::string& address) {
    return render_message(drift(), receiver(kind, address), 0).url;
  };
  EXPECT_EQ(url(ReceiverKind::ntfy, "https://ntfy.sh/my-topic"), "https://ntfy.sh/");
  EXPECT_EQ(url(ReceiverKind::ntfy, "https://ntfy.lan/my-topic?auth=x"), "https://ntfy.lan/?auth=x");
  EXPECT_EQ(url(ReceiverKind::discord, "https://discord.com/api/webhooks/1/x"),
            "https://discord.com/api/webhooks/1/x?wait=true");
  EXPECT_EQ(url(ReceiverKind::discord, "https://discord.com/api/webhooks/1/x?thread_id=2"),
            "https://discord.com/api/webhooks/1/x?thread_id=2&wait=true");
}

/// The expected signature was computed with Python's hmac.
TEST(RenderMessage, AWebhookMessageIsSignedAsTheStandardWebhooksSpecRequires) {
  EXPECT_EQ(webhook_signature("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "msg_1", 1614265330, "{\"test\": 1}"),
            "v1,pAJ+2CQ3+N6E7H+Tf1Lee1V3d/TMhYQ2KqhOSemiwqA=");
  EXPECT_EQ(render_message(drift(), receiver(ReceiverKind::webhook), 5).headers,
            (std::vector<std::string>{
                "Content-Type: application/json", "webhook-id: ha-7", "webhook-timestamp: 5",
                "webhook-signature: " +
                    webhook_signature(receiver(ReceiverKind::webhook).secret, "ha-7", 5,
                                      render_message(drift(), receiver(ReceiverKind::webhook), 5).body)}));
}

}  // namespace
}  // namespace tbx
