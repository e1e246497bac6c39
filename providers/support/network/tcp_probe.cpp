#include "providers/support/network/tcp_probe.h"

#include <boost/asio.hpp>

#include <array>
#include <chrono>
#include <list>

namespace tbx {

namespace {

namespace asio = boost::asio;
using asio::ip::tcp;

/// How long a server that took the connection may need to see that we are done with it.
constexpr auto time_to_hang_up = std::chrono::seconds(5);

/// One connection: made, and at once ended from our side. A server that is alive ends it from its own; the system below
/// one that hangs still takes connections.
class Attempt {
 public:
  explicit Attempt(asio::io_context& context) : socket_(context) {}

  void begin(const tcp::endpoint& server) {
    socket_.async_connect(server, [this](boost::system::error_code error) {
      const bool was_given_up = error == asio::error::operation_aborted || error == asio::error::timed_out;
      answer_ = !error ? PortAnswer::hung : was_given_up ? PortAnswer::silent : PortAnswer::closed;
      if (!error) await_hanging_up();
    });
  }
  void give_up_connecting() {
    if (answer_ == PortAnswer::silent) socket_.close();
  }
  PortAnswer answer() const { return answer_; }

 private:
  void await_hanging_up() {
    boost::system::error_code ignored;
    socket_.shutdown(tcp::socket::shutdown_send, ignored);
    socket_.async_read_some(asio::buffer(byte_),
                            [this](boost::system::error_code, std::size_t) { answer_ = PortAnswer::open; });
  }

  tcp::socket socket_;
  std::array<char, 1> byte_{};
  PortAnswer answer_ = PortAnswer::silent;
};

}  // namespace

std::map<std::string, PortAnswer> probe_ports(const std::vector<std::string>& addresses, int port, double seconds,
                                              const std::stop_token& stop) {
  asio::io_context context;
  const std::stop_callback stops(stop, [&context] { context.stop(); });
  std::map<std::string, PortAnswer> answers;
  std::list<std::pair<std::string, Attempt>> attempts;
  for (const std::string& address : addresses) {
    boost::system::error_code bad;
    auto parsed = asio::ip::make_address(address, bad);
    answers[address] = PortAnswer::silent;
    if (bad) {
      continue;
    }
    attempts.emplace_back(std::piecewise_construct, std::forward_as_tuple(address), std::forward_as_tuple(context))
        .second.begin({parsed, static_cast<std::uint16_t>(port)});
  }
  context.run_for(std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::duration<double>(seconds)));
  for (auto& [address, attempt] : attempts) {
    attempt.give_up_connecting();
  }
  context.run_for(time_to_hang_up);
  for (const auto& [address, attempt] : attempts) {
    answers[address] = attempt.answer();
  }
  return answers;
}

}  // namespace tbx
