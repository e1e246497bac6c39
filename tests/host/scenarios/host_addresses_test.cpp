// How tbx finds each node's address among the neighbours, cards and switches of a host.
#include <algorithm>
#include <sstream>

#include "providers/hyperv/host_scripts.h"
#include "tests/host/support/hosted_cluster.h"

namespace tbx::test {
namespace {

class AddressesOnAHost : public HostedCluster {
 protected:
  static std::string ingress_address() {
    const auto seen = nlohmann::json::parse(tbx(0, "observe cluster.yaml").out).at("observed");
    return seen.at("kubernetes").at("ingress_address");
  }

  /// The command's output in one line, however it was wrapped.
  static std::string told(const CommandResult& result) {
    std::istringstream words(result.out + " " + result.err);
    std::string text;
    for (std::string word; words >> word;) text += word + " ";
    return text;
  }

  static void expect_nothing_to_do() {
    tbx(0, "plan cluster.yaml --detailed-exitcode");
    tbx(0, "drift cluster.yaml");
  }

  /// After somebody opens a dashboard, Windows knows two addresses for one card: the node's and the ingress's.
  void expect_no_change_after_a_dashboard_is_opened_on(const std::string& node) const {
    converge();
    host().control({"serves", node, ingress_address()});
    expect_nothing_to_do();
    host().control({"power-off", node});
    converge();
  }
};

TEST_F(AddressesOnAHost, AServiceAddressIsNotTakenForTheWorkersAddress) {
  use("sandbox");
  expect_no_change_after_a_dashboard_is_opened_on("talos-hypv-worker-01");
}

TEST_F(AddressesOnAHost, AServiceAddressIsNotTakenForASingleNodesAddress) {
  use("single");
  expect_no_change_after_a_dashboard_is_opened_on("single-cp-01");
}

TEST_F(AddressesOnAHost, NodesAreFoundOnAnExternalNetworkDespiteServiceAddresses) {
  host().control({"quiet-switch", "LAN", StandInHost::own_loopback_address()});
  write("cluster.yaml", replaced(replaced(read("cluster.yaml"), "hyperv: {", "hyperv: {switch: LAN, "), "[cilium]",
                                 "[cilium, metallb, traefik]"));
  converge();
  host().control({"serves", "lab-worker-01", ingress_address()});
  expect_nothing_to_do();
}

TEST_F(AddressesOnAHost, RunningNodesGetNewAddressesAfterTheSwitchMoves) {
  converge_or_copy("default");
  host().control({"wake-host"});
  const CommandResult planned = tbx(2, "plan cluster.yaml --detailed-exitcode");
  EXPECT_TRUE(contains(planned.out, "to get an address"));
  host().forget_requests();
  tbx(0, "apply cluster.yaml --yes");
  EXPECT_TRUE(std::ranges::any_of(host().requests(), [](const StandInHost::Request& request) {
    return request.script == host_script("machine-reconnect");
  }));
  expect_nothing_to_do();
}

TEST_F(AddressesOnAHost, ServicesGetAQuarterOfASmallSubnet) {
  host().control({"small-subnet"});
  write("cluster.yaml", replaced(read("cluster.yaml"), "[cilium]", "[cilium, metallb, traefik]"));
  converge();
  EXPECT_TRUE(ingress_address().starts_with("172.17.35.7"));
}

TEST_F(AddressesOnAHost, ApplyFailsIfTheHostHasNoAddressOnTheSwitch) {
  host().control({"external-switch", "LAN"});
  write("cluster.yaml",
        replaced(read("cluster.yaml"), "hyperv: {", "deadlines: {await-address: 3s}\n  hyperv: {switch: LAN, "));
  EXPECT_TRUE(contains(told(tbx(1, "apply cluster.yaml --yes")), "the host has no address on the switch LAN"));
}

TEST_F(AddressesOnAHost, AnUnreadableVmStopsThePlanOnlyIfItIsOurs) {
  host().control({"foreign-machine", "ill"});
  host().control({"sick", "ill"});
  converge();
  host().control({"sick", "lab-worker-01"});
  EXPECT_TRUE(contains(told(tbx(4, "plan cluster.yaml --detailed-exitcode")), "the VM lab-worker-01 can not be read"));
}

TEST_F(AddressesOnAHost, AnArm64HostIsDetectedFromAnEmulatedProcess) {
  host().control({"host", "processorArchitecture=12"});
  EXPECT_EQ(host_seen().at("arch"), "arm64");
}

}  // namespace
}  // namespace tbx::test
