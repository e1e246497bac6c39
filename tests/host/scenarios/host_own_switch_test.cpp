// A cluster with a switch of its own, made by tbx's scripts on a host whose Default Switch moves with each restart; and
// one that moves there while it runs.
#include "tests/host/support/hosted_cluster.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class OwnSwitchOnAHost : public HostedCluster {};

TEST_F(OwnSwitchOnAHost, AClustersOwnSwitchSurvivesAHostRebootAndIsDestroyedWithIt) {
  write("cluster.yaml", replaced(read("cluster.yaml"),
                                 "  workers:", "  network: {nodeSubnet: 10.77.5.0/24, ownSwitch: true}\n  workers:"));
  converge();
  host().control({"reboot-host"});
  tbx(0, "plan cluster.yaml --detailed-exitcode");
  const json seen = host_seen();
  EXPECT_EQ(seen.at("own_switch").at("subnet"), "10.77.5.0/24");
  EXPECT_EQ(seen.at("machines").at(0).at("dhcp_address"), "10.77.5.11") << "by which the host finds the control plane";

  tbx(0, "destroy cluster.yaml --yes");
  const json left = json::parse(tbx(4, "observe cluster.yaml").out).at("observed").at("host");
  EXPECT_FALSE(left.contains("own_switch")) << "the switch is gone, too";
}

TEST_F(OwnSwitchOnAHost, ARunningClusterMovesToItsOwnSwitchAndBack) {
  const std::string file = read("cluster.yaml");
  const auto switch_to = [&](const char* own_switch) {
    write("cluster.yaml",
          replaced(file, "  workers:", std::string("  network: {ownSwitch: ") + own_switch + "}\n  workers:"));
  };
  converge_or_copy("default");
  const json before = host_seen().at("machines").at(0);
  switch_to("true");
  converge();
  const json there = host_seen().at("machines").at(0);
  EXPECT_EQ(there.at("id"), before.at("id"));
  EXPECT_EQ(there.at("mark").at("own_mac"), before.at("mac")) << "the card with the node address has moved";
  EXPECT_EQ(there.at("dhcp_address"), before.at("mark").at("node_address"));
  host().control({"reboot-host"});
  tbx(0, "plan cluster.yaml --detailed-exitcode");

  switch_to("false");
  converge();
  EXPECT_EQ(host_seen().at("machines").at(0).at("has_own_card_outside"), true);
  EXPECT_FALSE(json::parse(tbx(0, "observe cluster.yaml").out).at("observed").at("host").contains("own_switch"));
}

}  // namespace
}  // namespace tbx::test
