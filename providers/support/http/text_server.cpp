#include "providers/support/http/text_server.h"

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

#include <chrono>
#include <map>
#include <mutex>
#include <string_view>
#include <thread>
#include <utility>

#include <fmt/format.h>

namespace tbx {

namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::ip::tcp;

using Request = http::request<http::empty_body>;
using Response = http::response<http::string_body>;

/// The time limit of a connection, which serves one request. So no client can hold one of the few connections for long.
constexpr auto longest_exchange = std::chrono::seconds(10);
constexpr int most_connections = 32;
constexpr std::uint32_t largest_request_bytes = 16 * 1024;
/// How long the server waits before it accepts again, when the system has no socket left.
constexpr auto pause_without_sockets = std::chrono::milliseconds(200);

/// Checks the Host header: a web page that points its own domain at 127.0.0.1 still sends that domain.
bool is_for_this_computer(std::string_view host) {
  host = host.substr(0, host.find(':'));
  return host == "127.0.0.1" || beast::iequals(host, "localhost");
}

Response refusal(http::status status, std::string why) {
  Response response(status, 11);
  response.set(http::field::content_type, "text/plain; charset=utf-8");
  response.body() = std::move(why) + "\n";
  return response;
}

}  // namespace

struct TextServer::Inside {
  std::mutex mutex;  ///< guards `texts`
  std::map<std::string, std::function<ServedText()>, std::less<>> texts;
  int connections = 0;  ///< only the server's thread uses this member and those below
  asio::io_context context;
  tcp::acceptor acceptor{context};
  std::thread thread;

  Response answer(const Request& request) {
    if (!is_for_this_computer(request[http::field::host])) {
      return refusal(http::status::misdirected_request, "Ask for http://localhost instead.");
    }
    if (request.method() != http::verb::get && request.method() != http::verb::head) {
      Response response = refusal(http::status::method_not_allowed, "Only GET and HEAD are answered.");
      response.set(http::field::allow, "GET, HEAD");
      return response;
    }
    const std::string_view target = request.target();
    const std::function<ServedText()> make = maker_of(target.substr(0, target.find('?')));
    if (!make) return refusal(http::status::not_found, "There is nothing here.");
    ServedText made = make();
    Response response(http::status::ok, 11);
    response.set(http::field::content_type, made.type);
    response.body() = std::move(made.text);
    return response;
  }

  /// Returns an empty function if nothing is served at this path.
  std::function<ServedText()> maker_of(std::string_view path) {
    const std::lock_guard lock(mutex);
    const auto found = texts.find(path);
    return found == texts.end() ? nullptr : found->second;
  }

  asio::awaitable<void> serve(beast::tcp_stream stream) {
    ++connections;
    const std::shared_ptr<void> counted(nullptr, [this](void*) { --connections; });
    stream.expires_after(longest_exchange);
    beast::flat_buffer buffer(largest_request_bytes);
    http::request_parser<http::empty_body> parser;
    parser.header_limit(largest_request_bytes);
    co_await http::async_read_header(stream, buffer, parser, asio::use_awaitable);
    Response response = answer(parser.get());
    response.set(http::field::cache_control, "no-store");
    response.set("X-Content-Type-Options", "nosniff");
    response.set("Cross-Origin-Resource-Policy", "same-origin");
    response.keep_alive(false);
    response.prepare_payload();
    // The answer to HEAD has no body, but keeps the Content-Length of the whole text.
    if (parser.get().method() == http::verb::head) response.body().clear();
    co_await http::async_write(stream, response, asio::use_awaitable);
    beast::error_code ignored;
    stream.socket().shutdown(tcp::socket::shutdown_send, ignored);
  }

  asio::awaitable<void> accept() {
    while (true) {
      auto [error, socket] = co_await acceptor.async_accept(asio::as_tuple(asio::use_awaitable));
      if (error) {
        asio::steady_timer pause(context, pause_without_sockets);
        co_await pause.async_wait(asio::use_awaitable);
      } else if (connections < most_connections) {
        // A client that disconnects or sends a bad request ends only its own connection.
        asio::co_spawn(context, serve(beast::tcp_stream(std::move(socket))), [](const std::exception_ptr&) {});
      }
    }
  }
};

TextServer::TextServer(std::unique_ptr<Inside> inside) : inside_(std::move(inside)) {
  asio::co_spawn(inside_->context, inside_->accept(), asio::detached);
  inside_->thread = std::thread([inside = inside_.get()] { inside->context.run(); });
}

TextServer::~TextServer() {
  inside_->context.stop();
  inside_->thread.join();
}

Result<std::unique_ptr<TextServer>> TextServer::listen(int port) {
  auto inside = std::make_unique<Inside>();
  const tcp::endpoint here(asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(port));
  beast::error_code error;
  inside->acceptor.open(here.protocol(), error);
#ifndef _WIN32
  // This option lets tbx reuse a port that was just closed. On Windows it would let two programs listen on one port.
  if (!error) inside->acceptor.set_option(tcp::acceptor::reuse_address(true), error);
#endif
  if (!error) inside->acceptor.bind(here, error);
  if (!error) inside->acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (error) {
    return failure(ErrorKind::rejected, fmt::format("can't listen on port {} of this computer: {}", port,
                                                    error == asio::error::address_in_use
                                                        ? "another program already uses it. Choose another port"
                                                        : error.message()));
  }
  return std::unique_ptr<TextServer>(new TextServer(std::move(inside)));
}

int TextServer::port() const { return inside_->acceptor.local_endpoint().port(); }

void TextServer::show(const std::string& path, ServedText text) {
  show(path, [text = std::move(text)] { return text; });
}

void TextServer::show(const std::string& path, std::function<ServedText()> make) {
  const std::lock_guard lock(inside_->mutex);
  inside_->texts.insert_or_assign(path, std::move(make));
}

}  // namespace tbx
