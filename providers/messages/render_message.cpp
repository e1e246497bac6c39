#include "providers/messages/render_message.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "engine/watch/message_text.h"
#include "specs/base/assertion.h"
#include "specs/base/base64.h"
#include "specs/base/described_json.h"
#include "specs/base/time_text.h"
#include "specs/base/xml_text.h"

namespace tbx {

namespace {

using nlohmann::json;

constexpr std::size_t longest_title = 150;  ///< Slack's limit; the other services allow more
constexpr std::size_t longest_command = 500;

/// Slack decodes &, < and > everywhere, and leaves all other characters alone in a text of the type "plain_text".
std::string slack_escaped(std::string_view text) {
  std::string escaped;
  for (const char letter : text) {
    if (letter == '&') {
      escaped += "&amp;";
    } else if (letter == '<') {
      escaped += "&lt;";
    } else if (letter == '>') {
      escaped += "&gt;";
    } else {
      escaped += letter;
    }
  }
  return escaped;
}

std::string discord_escaped(std::string_view text) {
  std::string escaped;
  for (const char letter : text) {
    if (std::string_view("\\*_~`|[]()<>#").find(letter) != std::string_view::npos) escaped += '\\';
    escaped += letter;
  }
  return escaped;
}

/// Puts the command between backticks, which turn markup off. A command with a backtick is escaped as text instead.
std::string as_code(std::string_view command, Escape in_code, Escape in_text) {
  const bool has_backtick = command.find('`') != std::string_view::npos;
  return has_backtick ? fitted(command, longest_command, in_text)
                      : fmt::format("`{}`", fitted(command, longest_command, in_code));
}

json slack_text(const char* type, const char* text_type, const std::string& text) {
  json block{{"type", type}, {"text", {{"type", text_type}, {"text", text}}}};
  if (std::string_view(text_type) == "plain_text") block["text"]["emoji"] = false;
  return block;
}

json for_slack(const Message& message) {
  constexpr std::size_t longest_section = 3000;
  const std::string title = fitted(message.title, longest_title, slack_escaped);
  json blocks{slack_text("header", "plain_text", title)};
  if (const std::string things = lines_of_things(message, longest_section, slack_escaped); !things.empty()) {
    blocks.push_back(slack_text("section", "plain_text", things));
  }
  if (!message.command.empty()) {
    blocks.push_back(slack_text("section", "mrkdwn", as_code(message.command, slack_escaped, slack_escaped)));
  }
  return {{"text", title}, {"blocks", std::move(blocks)}};
}

/// A TextRun shows its text as it is, unlike a TextBlock, which reads Markdown.
json teams_line(std::vector<json> runs) {
  for (json& run : runs) run["type"] = "TextRun";
  return {{"type", "RichTextBlock"}, {"inlines", std::move(runs)}};
}

json for_teams(const Message& message) {
  constexpr std::size_t longest_text = 1000;  // the whole message may have 28 KB
  constexpr std::array colours{"good", "accent", "warning", "attention"};
  json lines{teams_line({{{"text", fitted(message.title, longest_title, unescaped)},
                          {"weight", "bolder"},
                          {"size", "medium"},
                          {"color", colours.at(static_cast<std::size_t>(message.urgency))}}})};
  for (const MessageThing& thing : message.things) {
    std::vector<json> runs{{{"text", fitted(thing.name, longest_title, unescaped)}, {"weight", "bolder"}}};
    if (!thing.text.empty()) runs.push_back({{"text", ": " + fitted(thing.text, longest_text, unescaped)}});
    lines.push_back(teams_line(std::move(runs)));
  }
  if (message.more_things > 0)
    lines.push_back(teams_line({{{"text", fmt::format("and {} more", message.more_things)}}}));
  if (!message.command.empty()) {
    lines.push_back(
        teams_line({{{"text", fitted(message.command, longest_command, unescaped)}, {"fontType", "monospace"}}}));
  }
  json card{{"$schema", "http://adaptivecards.io/schemas/adaptive-card.json"},
            {"type", "AdaptiveCard"},
            {"version", "1.4"},
            {"body", std::move(lines)}};
  json attachment{{"contentType", "application/vnd.microsoft.card.adaptive"},
                  {"contentUrl", nullptr},
                  {"content", std::move(card)}};
  return {{"type", "message"}, {"attachments", json::array({std::move(attachment)})}};
}

json for_discord(const Message& message) {
  constexpr std::size_t longest_description = 4096;
  constexpr std::array colours{0x2E9E5B, 0x3B7DD8, 0xE0A100, 0xD0342C};
  std::string text = lines_of_things(message, longest_description - longest_command - 8, discord_escaped, "**");
  if (!message.command.empty()) {
    text += (text.empty() ? "" : "\n") + as_code(message.command, unescaped, discord_escaped);
  }
  json embed{{"title", fitted(message.title, longest_title, discord_escaped)},
             {"description", text},
             {"color", colours.at(static_cast<std::size_t>(message.urgency))},
             {"timestamp", time_text(message.time_seconds)}};
  return {{"embeds", json::array({std::move(embed)})}, {"allowed_mentions", {{"parse", json::array()}}}};
}

json for_ntfy(const Message& message, const std::string& topic) {
  constexpr std::size_t longest_message = 4096;
  constexpr std::array tags{"white_check_mark", "information_source", "warning", "rotating_light"};
  constexpr int priority_of_good = 2;
  std::string text = lines_of_things(message, longest_message - longest_command - 2, unescaped);
  if (!message.command.empty()) {
    text += (text.empty() ? "" : "\n\n") + fitted(message.command, longest_command, unescaped);
  }
  return {{"topic", topic},
          {"title", fitted(message.title, longest_title, unescaped)},
          {"message", text},
          {"priority", priority_of_good + static_cast<int>(message.urgency)},
          {"tags", json::array({tags.at(static_cast<std::size_t>(message.urgency))})}};
}

json for_webhook(const Message& message) {
  std::string type(enum_name(message.kind));
  if (const std::size_t line = type.find('-'); line != std::string::npos) type[line] = '.';
  json data = to_json_value(message);
  data.erase("kind");
  data.erase("time_seconds");
  return {{"type", type}, {"timestamp", time_text(message.time_seconds)}, {"data", std::move(data)}};
}

/// "https://ntfy.sh/topic?auth=x" -> "https://ntfy.sh/?auth=x" and "topic". ntfy accepts JSON only at its root path.
std::pair<std::string, std::string> server_and_topic(const std::string& address) {
  const std::size_t query = std::min(address.find_first_of("?#"), address.size());
  const std::size_t topic = address.rfind('/', query) + 1;
  return {address.substr(0, topic) + address.substr(query), address.substr(topic, query - topic)};
}

/// Discord reports a refused message only if the address has wait=true.
std::string with_answer(const std::string& address) {
  return address + (address.find('?') == std::string::npos ? '?' : '&') + "wait=true";
}

}  // namespace

std::string webhook_signature(const std::string& secret, const std::string& id, std::int64_t now_seconds,
                              const std::string& body) {
  constexpr std::string_view prefix = "whsec_";
  const std::string key = from_base64(std::string_view(secret).substr(prefix.size())).value_or(secret);
  const std::string text = fmt::format("{}.{}.{}", id, now_seconds, body);
  std::array<unsigned char, crypto_auth_hmacsha256_BYTES> sum{};
  crypto_auth_hmacsha256_state state;
  crypto_auth_hmacsha256_init(&state, reinterpret_cast<const unsigned char*>(key.data()), key.size());
  crypto_auth_hmacsha256_update(&state, reinterpret_cast<const unsigned char*>(text.data()), text.size());
  crypto_auth_hmacsha256_final(&state, sum.data());
  return "v1," + to_base64({reinterpret_cast<const char*>(sum.data()), sum.size()});
}

MessageRequest render_message(const Message& message, const Receiver& receiver, std::int64_t now_seconds) {
  MessageRequest request{.url = receiver.address, .headers = {"Content-Type: application/json"}, .body = ""};
  switch (receiver.kind) {
    case ReceiverKind::slack:
      request.body = for_slack(message).dump();
      return request;
    case ReceiverKind::teams:
      request.body = for_teams(message).dump();
      return request;
    case ReceiverKind::discord:
      request.url = with_answer(receiver.address);
      request.body = for_discord(message).dump();
      return request;
    case ReceiverKind::ntfy: {
      const auto [server, topic] = server_and_topic(receiver.address);
      request.url = server;
      request.body = for_ntfy(message, topic).dump();
      return request;
    }
    case ReceiverKind::webhook:
      request.body = for_webhook(message).dump();
      request.headers.push_back("webhook-id: " + message.id);
      request.headers.push_back(fmt::format("webhook-timestamp: {}", now_seconds));
      request.headers.push_back("webhook-signature: " +
                                webhook_signature(receiver.secret, message.id, now_seconds, request.body));
      return request;
    case ReceiverKind::toast:
      break;
  }
  TBX_ASSERT(false, "a toast is not sent over the web");
  return request;
}

std::string render_toast(const Message& message) {
  constexpr std::size_t longest_text = 1000;  // a toast may have 5 KB in all; Windows shows about four lines
  const std::string things = xml_text(lines_of_things(message, longest_text, unescaped));
  const std::string command = xml_text(fitted(message.command, longest_command, unescaped));
  const auto line = [](const std::string& text) { return text.empty() ? "" : "<text>" + text + "</text>"; };
  return fmt::format(R"(<toast><visual><binding template="ToastGeneric">{}{}{}</binding></visual></toast>)",
                     line(xml_text(fitted(message.title, longest_title, unescaped))), line(things), line(command));
}

}  // namespace tbx
