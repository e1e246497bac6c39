// A lab sleeps over night on a host that is shut down in between, as laptops are.
#include <algorithm>

#include "tests/host/support/hosted_cluster.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class AsleepOnAHost : public HostedCluster {
 protected:
  static bool all_machines_are(const std::string& power) {
    return std::ranges::all_of(host_seen().at("machines"),
                               [&](const json& machine) { return machine.at("power") == power; });
  }
};

TEST_F(AsleepOnAHost, AStoppedClusterStaysOffAcrossAHostRebootUntilItIsStarted) {
  converge_or_copy("default");
  EXPECT_TRUE(contains(tbx(0, "stop cluster.yaml --yes").out, "lab is stopped: 2 VMs are off, "));
  EXPECT_TRUE(all_machines_are("off"));

  host().control({"reboot-host"});
  EXPECT_TRUE(all_machines_are("off")) << "Windows starts only what ran";
  for (const char* command : {"plan cluster.yaml --detailed-exitcode", "drift cluster.yaml"}) {
    EXPECT_TRUE(tbx(0, command).out.starts_with("lab is stopped: ")) << command;
  }
  host().forget_requests();
  tbx(3, "apply cluster.yaml --yes");
  tbx(0, "stop cluster.yaml");
  EXPECT_TRUE(std::ranges::none_of(host().requests(), [](const StandInHost::Request& request) {
    return request.script.find("Start-VM") != std::string::npos;
  }));

  EXPECT_TRUE(contains(tbx(0, "start cluster.yaml").out, "lab runs: "));
  EXPECT_TRUE(all_machines_are("running"));
  tbx(0, "plan cluster.yaml --detailed-exitcode");
  tbx(0, "drift cluster.yaml");
}

}  // namespace
}  // namespace tbx::test
