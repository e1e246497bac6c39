// Hyper-V as the user has it: tbx's own scripts, run by a PowerShell engine against a host that keeps state. Talos,
// Kubernetes and Helm are simulated.
#include "tests/host/support/hosted_cluster.h"
#include "tests/support/sanitizer.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class OnAHost : public HostedCluster {};

/// Each command starts its own PowerShell, as on a real host.
class OnAHostWithNewEngines : public HostedCluster {
 protected:
  std::unique_ptr<StandInHost> make_host() const override { return std::make_unique<StandInHost>("host"); }
};

TEST_F(OnAHostWithNewEngines, FiveNodesGoFromNothingToAnEmptyPlanAndBackWithFewRequests) {
  use("ha");
  tbx(0, "apply cluster.yaml --yes");
  EXPECT_LT(host().requests().size(), is_sanitized ? 200U : 80U);
  EXPECT_EQ(host().command_lines().size(), 1U);
  host().forget_requests();
  tbx(0, "plan cluster.yaml --detailed-exitcode");
  EXPECT_EQ(host().requests().size(), 1U);
  EXPECT_EQ(host().command_lines().size(), 1U);
  const nlohmann::json found = host_seen();
  ASSERT_EQ(found.at("machines").size(), 5U);
  for (const auto& machine : found.at("machines")) {
    EXPECT_EQ(machine.at("power"), "running");
    EXPECT_EQ(machine.at("mark").at("bootstrap"), "bootstrapped");
    EXPECT_EQ(machine.at("mark").at("bios_guid"), machine.at("bios_guid"));
    EXPECT_EQ(machine.at("mark").at("mac"), machine.at("mac"));
  }
  EXPECT_TRUE(fs::exists(host().drive() / "vm/tbx/ha/ha-cp-01/ha-cp-01.vhdx"));
  tbx(0, "destroy cluster.yaml --yes");
  EXPECT_EQ(host().control({"show"}).find("machine ha-"), std::string::npos);
  EXPECT_FALSE(fs::exists(host().drive() / "vm/tbx/ha")) << "nothing is left over";
}

TEST_F(OnAHost, TheStandInHostPassesItsSelfCheckInEachRole) {
  for (const char* role : {"Administrator", "HyperVAdministrators", ""}) {
    host().reset();
    host().set_environment({std::string("POSH_ROLES=") + role});
    EXPECT_TRUE(contains(host().selfcheck(), "ok")) << role;
  }
}

TEST_F(OnAHost, DestroyKeepsADiskThatHasACheckpoint) {
  converge_or_copy("default");
  host().control({"checkpoint", "lab-worker-01"});
  EXPECT_TRUE(contains(tbx(3, "destroy cluster.yaml --yes").err, "checkpoint"));
  EXPECT_TRUE(fs::exists(host().drive() / "vm/tbx/lab/lab-worker-01/lab-worker-01.vhdx"));
}

TEST_F(OnAHost, DestroyKeepsForeignFilesBesideADisk) {
  converge_or_copy("default");
  const fs::path folder = host().drive() / "vm/tbx/lab";
  fs::copy(folder / "lab-worker-01", folder / "lab-worker-01 - Copy", fs::copy_options::recursive);
  fs::copy(folder / "lab-worker-01/lab-worker-01.vhdx", folder / "lab-worker-01/data.vhdx");
  tbx(0, "plan cluster.yaml --detailed-exitcode");
  tbx(0, "destroy cluster.yaml --yes");
  EXPECT_TRUE(fs::exists(folder / "lab-worker-01 - Copy/lab-worker-01.vhdx"));
  EXPECT_TRUE(fs::exists(folder / "lab-worker-01/data.vhdx"));
  EXPECT_FALSE(fs::exists(folder / "lab-worker-01/lab-worker-01.vhdx"));
}

TEST_F(OnAHost, DestroyWithoutSecretsNeedsTheClustersId) {
  converge();
  fs::remove_all("w.json.out");
  EXPECT_TRUE(contains(tbx(3, "plan cluster.yaml --detailed-exitcode").out, "[secrets-lost]"));
  const std::string shown = tbx(3, "destroy cluster.yaml --yes").out;
  EXPECT_TRUE(contains(shown, "tbx has no secrets.yaml for the cluster lab, so it can't tell"));
  EXPECT_TRUE(contains(shown, "The cluster was made on 20"));
  EXPECT_TRUE(contains(shown, "The cluster was made from the file " + fs::absolute("cluster.yaml").string()));
  const std::string id = host_seen().at("machines").at(0).at("mark").at("cluster_id");
  tbx(0, "destroy cluster.yaml", id.substr(0, 8) + "\n");
  EXPECT_FALSE(fs::exists(host().drive() / "vm/tbx/lab"));
  EXPECT_EQ(host().control({"show"}).find("machine lab-"), std::string::npos);
}

TEST_F(OnAHost, DisksStayWhereTheyAreWhenTheFileNamesAnotherFolder) {
  converge_or_copy("default");
  const std::string spec = read("cluster.yaml");
  write("cluster.yaml", replaced(spec, R"(path: 'C:\vm')", R"(path: 'C:\other')"));
  tbx(0, "plan cluster.yaml --detailed-exitcode");
  EXPECT_TRUE(contains(tbx(3, "destroy cluster.yaml --yes").err, "change hyperv.path back"));
  EXPECT_TRUE(fs::exists("w.json.out/lab/secrets.yaml")) << "they tell whose the disks are";
  write("cluster.yaml", spec);
  tbx(0, "destroy cluster.yaml --yes");
  EXPECT_FALSE(fs::exists(host().drive() / "vm/tbx/lab"));
}

TEST_F(OnAHost, AHostWhoseServiceIsStoppedCountsAsUnknown) {
  converge_or_copy("default");
  host().control({"vmms-stopped"});
  EXPECT_TRUE(contains(tbx(4, "plan cluster.yaml --detailed-exitcode").out, "Start-Service vmms"));
  tbx(4, "destroy cluster.yaml --yes");
  host().control({"vmms-running"});
  tbx(0, "plan cluster.yaml --detailed-exitcode");
}

}  // namespace
}  // namespace tbx::test
