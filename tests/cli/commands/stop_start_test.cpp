// tbx stop and tbx start, and what the other commands do while the cluster is stopped.
#include <nlohmann/json.hpp>

#include "tests/support/command_line.h"
#include "tests/support/texts/journal.h"

namespace tbx::test {
namespace {

using nlohmann::json;

constexpr const char* lab = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  controlPlane: {count: 1, memory: 4Gi}
  workers: {count: 2, memory: 4Gi}
  addons: [cilium, metallb, traefik, monitoring]
  routes: {grafana.talos.local: grafana}
)";

constexpr const char* is_asleep =
    "lab is stopped: 3 VMs are off, 12Gi of memory is free again.\n"
    "To start it again: tbx start cluster.yaml --sim w.json\n";

class StopStart : public CommandTest {
 protected:
  explicit StopStart(const std::string& spec = lab) {
    write("cluster.yaml", spec);
    expect(0, "apply cluster.yaml --sim w.json --yes");
  }

  static CommandResult stop() { return expect(0, "stop cluster.yaml --sim w.json --yes"); }
  static CommandResult start() { return expect(0, "start cluster.yaml --sim w.json"); }

  static void expect_all_well() {
    expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
    expect(0, "drift cluster.yaml --sim w.json");
    EXPECT_EQ(expect(0, "status cluster.yaml --sim w.json").out.find("is stopped"), std::string::npos);
  }
};

TEST_F(StopStart, AStoppedClusterStartsAgainAfterItsAddressesChanged) {
  const CommandResult evening = stop();
  EXPECT_TRUE(contains(evening.out, "\n" + std::string(is_asleep)));
  EXPECT_LT(evening.err.find("done   stop machine lab-worker-02"), evening.err.find("start  stop machine lab-cp-01"));
  EXPECT_EQ(stop().out, is_asleep) << "there is nothing to do, and nothing to ask";

  expect(0, "world w.json readdress");
  start();
  expect_all_well();

  stop();
  EXPECT_EQ(expect(0, "drift cluster.yaml --sim w.json").out, is_asleep);
}

TEST_F(StopStart, PlanDriftAndStatusSayThatTheClusterIsStopped) {
  stop();
  EXPECT_EQ(expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode").out, is_asleep);
  EXPECT_EQ(expect(0, "drift cluster.yaml --sim w.json").out, is_asleep);
  EXPECT_EQ(expect(0, "status cluster.yaml --sim w.json").out, is_asleep);
  EXPECT_TRUE(expect(0, "status cluster.yaml --sim w.json --details").out.starts_with(is_asleep));
  const json plan = json::parse(expect(0, "plan cluster.yaml --sim w.json --format json").out);
  EXPECT_TRUE(plan.at("asleep").get<bool>());
  EXPECT_TRUE(plan.at("actions").empty());
  EXPECT_TRUE(json::parse(expect(0, "drift cluster.yaml --sim w.json --format json").out).at("asleep").get<bool>());
}

TEST_F(StopStart, ApplyRefusesAStoppedCluster) {
  expect(0, "plan cluster.yaml --sim w.json -o of-the-day.tbxplan");
  stop();
  expect(0, "plan cluster.yaml --sim w.json -o of-the-night.tbxplan");
  expect(3, "apply of-the-day.tbxplan --sim w.json --yes");
  EXPECT_TRUE(contains(expect(3, "apply of-the-night.tbxplan --sim w.json --yes").err, "lab is stopped"));
  write("cluster.yaml", replaced(lab, "count: 2", "count: 3"));
  EXPECT_EQ(expect(3, "apply cluster.yaml --sim w.json --yes").err,
            "error: nothing was applied: " + std::string(is_asleep));
  EXPECT_EQ(stop().out, is_asleep);
}

TEST_F(StopStart, StartDoesNotApplyClusterFileEdits) {
  stop();
  write("cluster.yaml", replaced(lab, "count: 2", "count: 3"));
  const std::string morning = start().out;
  EXPECT_TRUE(contains(morning, "lab runs: etcd and Kubernetes answer, 3 Nodes are Ready, 1 route answers"));
  EXPECT_TRUE(contains(morning, "To see the plan: tbx plan cluster.yaml --sim w.json\n"));
  EXPECT_EQ(expect(0, "world w.json show").out.find("lab-worker-03"), std::string::npos);
  expect(0, "apply cluster.yaml --sim w.json --yes");
  expect_all_well();
}

TEST_F(StopStart, StopAsksForConfirmationAndStartDoesNot) {
  EXPECT_TRUE(contains(expect(1, "stop cluster.yaml --sim w.json").err, "--yes"));
  EXPECT_TRUE(contains(expect(1, "stop cluster.yaml --sim w.json", "n\n", Stage::terminal).err,
                       "Stop lab in the simulated world w.json?"));
  expect_all_well();
  expect(0, "stop cluster.yaml --sim w.json", "y\n", Stage::terminal);
  start();
  EXPECT_TRUE(start().out.starts_with("lab runs: ")) << "there is nothing to do";
}

TEST_F(StopStart, StopAndStartWorkAfterAVmWasStartedByHand) {
  stop();
  expect(0, "world w.json power-on lab-worker-01");
  const std::string said = expect(0, "drift cluster.yaml --sim w.json").out;
  EXPECT_TRUE(contains(said, "lab was stopped with tbx stop, but lab-worker-01 still runs."));
  EXPECT_TRUE(contains(stop().out, is_asleep));
  expect(0, "world w.json power-on lab-cp-01");
  start();
  expect_all_well();
}

TEST_F(StopStart, StartRecreatesADeletedVmOnlyAfterConfirmation) {
  for (const std::string node : {"lab-worker-01", "lab-cp-01"}) {
    stop();
    expect(0, "world w.json delete-machine " + node);
    EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim w.json").out, "lab is stopped: 2 VMs are off, 8Gi"));
    EXPECT_TRUE(contains(expect(1, "start cluster.yaml --sim w.json").err, "--yes"));
    expect(0, "start cluster.yaml --sim w.json --yes");
    expect_all_well();
  }
}

TEST_F(StopStart, StopIsRefusedWhileTalosCannotBeChecked) {
  expect(0, "world w.json hide talos");
  const CommandResult refused = expect(3, "stop cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(refused.out + refused.err, "(unknown-is-not-absent)"));
  expect(0, "world w.json unhide talos");
  expect_all_well();
}

TEST_F(StopStart, AStoppedClusterCanBeDestroyed) {
  stop();
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  EXPECT_EQ(expect(0, "world w.json show").out.find("lab-"), std::string::npos);
  EXPECT_EQ(stop().out, "lab has no VMs, so there is nothing to stop.\n");
  EXPECT_TRUE(contains(expect(1, "start cluster.yaml --sim w.json").err,
                       "lab does not exist yet. To create it: tbx apply cluster.yaml --sim w.json"));
  expect(0, "apply cluster.yaml --sim w.json --yes");
  expect_all_well();
}

}  // namespace
}  // namespace tbx::test
