// Tests the local web server over a real socket.
#include "providers/support/http/text_server.h"

#include <gtest/gtest.h>
#include <boost/asio.hpp>

#include <chrono>
#include <vector>

#include <fmt/format.h>

namespace tbx {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;

class Pages : public testing::Test {
 protected:
  void SetUp() override { server_->show("/metrics", {"text/plain; version=0.0.4", "tbx_things 5\n"}); }

  tcp::socket connected() {
    tcp::socket socket(context_);
    socket.connect({asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(server_->port())});
    return socket;
  }
  /// Sends the request, and returns the whole answer.
  std::string answer_to(const std::string& request) {
    tcp::socket socket = connected();
    asio::write(socket, asio::buffer(request));
    std::string answer;
    boost::system::error_code end;
    asio::read(socket, asio::dynamic_buffer(answer), end);
    return answer;
  }
  /// Returns the status and the first line of the body: "200 tbx_things 5".
  std::string outcome(const std::string& line, const std::string& host = "localhost:9108") {
    const std::string answer = answer_to(fmt::format("{} HTTP/1.1\r\nHost: {}\r\n\r\n", line, host));
    const std::string body = answer.substr(answer.find("\r\n\r\n") + 4);
    return answer.substr(9, 3) + " " + body.substr(0, body.find('\n'));
  }

  asio::io_context context_;
  std::unique_ptr<TextServer> server_ = TextServer::listen(0).value();
};

TEST_F(Pages, TheHttpServerAnswersOnlyGetAndHeadRequestsForLocalhost) {
  EXPECT_EQ(answer_to("GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n"),
            "HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\nCache-Control: no-store\r\n"
            "X-Content-Type-Options: nosniff\r\nCross-Origin-Resource-Policy: same-origin\r\nConnection: close\r\n"
            "Content-Length: 13\r\n\r\ntbx_things 5\n");
  const struct {
    const char* line;
    const char* host;
    const char* outcome;
  } rows[] = {{"GET /metrics?a=b", "127.0.0.1", "200 tbx_things 5"},
              {"HEAD /metrics", "LocalHost:1", "200 "},
              {"GET /", "localhost", "404 There is nothing here."},
              {"POST /metrics", "localhost", "405 Only GET and HEAD are answered."},
              {"GET /metrics", "rebound.example.org", "421 Ask for http://localhost instead."},
              {"GET /metrics", "127.0.0.1.example.org", "421 Ask for http://localhost instead."},
              {"GET /metrics", "", "421 Ask for http://localhost instead."}};
  for (const auto& row : rows) EXPECT_EQ(outcome(row.line, row.host), row.outcome) << row.line << " " << row.host;
  server_->show("/metrics", {"text/plain", "tbx_things 6\n"});
  EXPECT_EQ(outcome("GET /metrics"), "200 tbx_things 6");
}

TEST_F(Pages, TheHttpServerSurvivesMalformedRequests) {
  EXPECT_EQ(answer_to("\x16\x03\x01 no request\r\n\r\n"), "");
  EXPECT_EQ(answer_to("GET /metrics HTTP/1.1\r\nHost: localhost\r\nX: " + std::string(20'000, 'x')), "");
  EXPECT_EQ(outcome("GET /metrics"), "200 tbx_things 5");
}

TEST_F(Pages, TheHttpServerStopsAtOnceDespiteOpenConnections) {
  std::vector<tcp::socket> silent;
  for (int i = 0; i < 40; ++i) silent.push_back(connected());
  const auto begun = std::chrono::steady_clock::now();
  server_.reset();
  EXPECT_LT(std::chrono::steady_clock::now() - begun, std::chrono::seconds(2));
}

TEST_F(Pages, TheHttpServerReportsAPortThatIsAlreadyInUse) {
  const auto second = TextServer::listen(server_->port());
  ASSERT_FALSE(second);
  EXPECT_EQ(
      second.error().message,
      fmt::format("can't listen on port {} of this computer: another program already uses it. Choose another port",
                  server_->port()));
}

}  // namespace
}  // namespace tbx
