// The real curl sends messages to a server on the loopback device.
#include "providers/messages/deliver.h"

#include <gtest/gtest.h>

#include <functional>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "providers/messages/render_message.h"
#include "providers/support/tools/local_tools.h"
#include "tests/support/fakes/http_server.h"

namespace tbx {
namespace {

using nlohmann::json;
using test::HttpReply;
using test::HttpServer;

/// A PowerShell that keeps the toasts that it was asked to show.
class FakeWindows : public PowerShell {
 public:
  PowerShellResult ask(const PowerShellRequest& request, std::stop_token /*stop*/) override {
    shown.push_back(request.arguments);
    return json{{"setting", setting}};
  }
  std::vector<json> shown;
  std::string setting = "Enabled";
};

/// Tools that remember their arguments, which everybody on the machine can read.
class WatchedTools : public LocalTools {
 public:
  Result<CommandOutput> run(const ToolCall& call, std::stop_token stop) override {
    arguments += command_line(call) + "\n";
    return LocalTools::run(call, std::move(stop));
  }
  std::string arguments;
};

class Deliver : public testing::Test {
 protected:
  void SetUp() override {
    if (find_tool("curl").empty()) GTEST_SKIP() << "there is no curl";
  }

  static Receiver receiver(ReceiverKind kind, int port) {
    return {.kind = kind,
            .address = fmt::format("http://127.0.0.1:{}/services/T0SECRET", port),
            .secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"};
  }

  /// Returns the error, or an empty text if the message arrived.
  std::string outcome(const HttpReply& reply) {
    HttpServer server([&](const std::string&) { return reply; });
    return outcome_at(server.port());
  }
  std::string outcome_at(int port) {
    const Status status = deliver(message_, {receiver(ReceiverKind::slack, port)}, {tools_, windows_}).front();
    return status ? "" : to_string(status.error().kind) + ": " + status.error().message + status.error().detail;
  }

  Message message_{.id = "ha-7", .title = "ha: \"quoted\" \\ @file \xC3\xBC", .command = "tbx apply cluster.yaml"};
  WatchedTools tools_;
  FakeWindows windows_;
};

TEST_F(Deliver, NotificationsArriveIntactAndWebhookUrlsStayOffTheCommandLine) {
  HttpServer server([](const std::string&) { return test::http_status(200); });
  for (const ReceiverKind kind :
       {ReceiverKind::slack, ReceiverKind::teams, ReceiverKind::discord, ReceiverKind::ntfy, ReceiverKind::webhook}) {
    const Receiver to = receiver(kind, server.port());
    const Status status = deliver(message_, {to}, {tools_, windows_}).front();
    ASSERT_TRUE(status) << status.error().message;
    const std::string request = server.heads().back();
    const std::size_t end = request.find("\r\n\r\n");
    const std::string body = request.substr(end + 4);
    const std::string path = kind == ReceiverKind::ntfy      ? "/services/"
                             : kind == ReceiverKind::discord ? "/services/T0SECRET?wait=true"
                                                             : "/services/T0SECRET";
    EXPECT_TRUE(request.starts_with("POST " + path + " HTTP/1.1\r\n")) << request;
    EXPECT_NE(request.find("\r\nContent-Type: application/json\r\n"), std::string::npos) << request;
    EXPECT_EQ(body, render_message(message_, to, 0).body);
    if (kind != ReceiverKind::webhook) continue;
    const auto header = [&](const std::string& name) {
      const std::size_t begin = request.find("\r\n" + name + ": ") + name.size() + 4;
      return request.substr(begin, request.find("\r\n", begin) - begin);
    };
    EXPECT_EQ(header("webhook-id"), "ha-7");
    EXPECT_EQ(header("webhook-signature"),
              webhook_signature(to.secret, "ha-7", std::stoll(header("webhook-timestamp")), body));
  }
  EXPECT_EQ(tools_.arguments.find("SECRET"), std::string::npos) << tools_.arguments;
  EXPECT_EQ(tools_.arguments.find("127.0.0.1"), std::string::npos) << tools_.arguments;
}

HttpReply answer(int status, const std::string& headers, const std::string& body) {
  return {fmt::format("HTTP/1.1 {} Whatever\r\n{}Content-Length: {}\r\nConnection: close\r\n\r\n{}", status, headers,
                      body.size(), body)};
}

TEST_F(Deliver, EachHttpErrorFromAWebhookGetsItsOwnExplanation) {
  const struct {
    HttpReply reply;
    const char* outcome;
  } rows[] = {
      {answer(204, "", ""), ""},
      {answer(429, "Retry-After: 30\r\n", "rate_limited"),
       "busy: 127.0.0.1 has reached its rate limit, and accepts no more messages for 30 s"},
      {answer(400, "", "invalid_blocks"), "rejected: 127.0.0.1 refused the message: HTTP 400, invalid_blocks"},
      {answer(404, "", R"({"message": "Unknown Webhook", "code": 10015})"),
       "rejected: 127.0.0.1 does not accept messages at this address (HTTP 404, Unknown Webhook). Create a new "
       "webhook address there, add it with tbx notify, and remove the old one"},
      {answer(403, "", "Cannot POST /services/T0SECRET"),
       "rejected: 127.0.0.1 does not accept messages at this address (HTTP 403). Create a new webhook "
       "address there, add it with tbx notify, and remove the old one"},
      {answer(301, "Location: https://example.org/\r\n", ""),
       "rejected: 127.0.0.1 has moved (HTTP 301). Open the old address in a browser to find the new one. Then "
       "add the new one with tbx notify, and remove the old one"},
      {answer(503, "", "<html>Bad</html>"), "unreachable: 127.0.0.1 can't accept messages now: HTTP 503"},
  };
  for (const auto& row : rows) EXPECT_EQ(outcome(row.reply), row.outcome) << row.reply.text;
  const std::string refused = outcome_at(test::closed_port());
  EXPECT_TRUE(refused.starts_with("unreachable: 127.0.0.1 can't be reached: Failed to connect")) << refused;
}

TEST_F(Deliver, AWindowsToastIsShownOrTheErrorSaysThatToastsAreOff) {
  const std::vector<Receiver> here{{.kind = ReceiverKind::toast, .address = "", .secret = ""}};
  EXPECT_TRUE(deliver(message_, here, {tools_, windows_}).front());
  EXPECT_EQ(windows_.shown.at(0).at("xml"), render_toast(message_));
  windows_.setting = "DisabledForUser";
  EXPECT_EQ(deliver(message_, here, {tools_, windows_}).front().error().message,
            "notifications of tbx are turned off on this computer: turn them on in Settings, System, Notifications");
}

}  // namespace
}  // namespace tbx
