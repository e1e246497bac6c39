// What a port is found to be, over real connections to this machine.
#include "providers/support/network/tcp_probe.h"

#include <gtest/gtest.h>

#include <boost/asio.hpp>

#include "tests/support/fakes/open_port.h"

namespace tbx {
namespace {

using boost::asio::ip::tcp;

TEST(ProbedPort, IsOpenWhereAServerLivesAndHungWhereOnlyTheSystemBelowItDoes) {
  const test::OpenPort living(51234);
  boost::asio::io_context context;
  const tcp::acceptor hanging(context, {boost::asio::ip::make_address("127.66.6.7"), 51234});
  const std::map<std::string, PortAnswer> expected{{living.address(), PortAnswer::open},
                                                   {"127.66.6.7", PortAnswer::hung},
                                                   {"127.66.6.8", PortAnswer::closed},
                                                   {"no address", PortAnswer::silent}};
  EXPECT_EQ(probe_ports({living.address(), "127.66.6.7", "127.66.6.8", "no address"}, 51234, 1), expected);
}

}  // namespace
}  // namespace tbx
