// The examples on a stand-in host, and what they ask of it.
#include "tests/host/support/hosted_cluster.h"

namespace tbx::test {
namespace {

class ExampleOnAHost : public HostedCluster {};

TEST_F(ExampleOnAHost, ApplyRepairsTheSandboxAfterPowerOffResizeDeletionAndReboot) {
  use("sandbox");
  tbx(2, "plan cluster.yaml --detailed-exitcode");
  converge();
  host().control({"power-off", "talos-hypv-worker-01"});
  EXPECT_TRUE(contains(tbx(2, "drift cluster.yaml").out, "power"));
  tbx(0, "apply cluster.yaml --yes");
  host().control({"set", "talos-hypv-worker-01", "cpus=4"});
  EXPECT_TRUE(contains(tbx(2, "drift cluster.yaml").out, "is 4, should be 2"));
  tbx(0, "apply cluster.yaml --yes");
  host().control({"delete-machine", "talos-hypv-worker-01"});
  converge();
  host().control({"reboot-host"});
  tbx(2, "drift cluster.yaml");
  converge();
}

TEST_F(ExampleOnAHost, ScalingUpIsRefusedIfAForeignVmOrDiskIsInTheWay) {
  use("sandbox");
  tbx(0, "apply cluster.yaml --yes");
  write("cluster.yaml", replaced(read("cluster.yaml"), "    count: 1            #", "    count: 3            #"));
  host().control({"orphan-disk", "C:\\vm\\tbx\\talos-hypv\\talos-hypv-worker-02\\talos-hypv-worker-02.vhdx"});
  host().control({"foreign-machine", "talos-hypv-worker-03"});
  const CommandResult refused = tbx(3, "apply cluster.yaml --yes");
  EXPECT_TRUE(contains(refused.out, "Remove-Item"));
  EXPECT_TRUE(contains(refused.err, "rename it (Rename-VM)"));
  EXPECT_EQ(host_seen().at("machines").size(), 3U) << "nothing was made or taken away";
}

TEST_F(HostedCluster, ListReadsAHundredVmsWithOneRequest) {
  host().control({"foreign-machines", "100"});
  host().forget_requests();
  EXPECT_TRUE(contains(tbx(0, "list").out, "This host also has 100 other VMs"));
  EXPECT_EQ(host().requests().size(), 1U);
  EXPECT_EQ(host().command_lines().size(), 1U);
}

}  // namespace
}  // namespace tbx::test
