// Tests which leftovers of scripts tbx reports. Nothing that may still be in use counts as a leftover.
#include <gtest/gtest.h>

#include <functional>

#include "engine/adopt/left_behind.h"
#include "tests/support/worlds/script_cluster.h"

namespace tbx::test {
namespace {

struct Row {
  std::vector<std::string> happened;
  std::function<void(ScriptCluster&)> but;  ///< a further change to the facts of the look
  std::vector<std::string> left;
};

void on_a_switch_for_all(ScriptCluster& world) {
  for (FoundNode& node : world.clusters().front().nodes) node.machine.switch_name = "LAB";
}

void forget_nodes(ScriptCluster& world) {
  std::erase_if(world.clusters().front().kubernetes.nodes, [](const KubernetesNode& node) { return !node.ready; });
}

void add_silent_machine(ScriptCluster& world) {
  world.host.machines.emplace_back().name = "old-server";
  world.host.machines.back().bios_guid = "another";
}

const std::string member = "etcd still counts <lab-cp-03> as a member, ";
const std::string node = "Kubernetes still lists the Node <lab-cp-03>, ";
const std::string worker = "Kubernetes still lists the Node <lab-worker-02>, but its VM is gone.";
const std::string gone = "but its VM is gone.";
const std::string elsewhere = "but no VM on this computer matches it. Remove it only if no other computer runs it.";
const std::string disk = "No VM uses the disk lab-cp-03. It may still hold data from pods.";
const std::string disk_of_worker = "No VM uses the disk lab-worker-02. It may still hold data from pods.";

std::vector<Row> rows() {
  return {
      {{}, {}, {}},
      {{"power-off lab-cp-03", "power-off lab-worker-02"}, {}, {}},
      {{"checkpoint lab-worker-02"}, {}, {}},
      {{"foreign-machine build-server", "delete-machine build-server"}, {}, {}},
      {{"delete-machine lab-cp-03"}, {}, {member + gone, node + gone, disk}},
      {{"delete-machine lab-cp-03"}, forget_nodes, {member + gone, disk}},
      // The member may belong to the VM that did not answer.
      {{"delete-machine lab-cp-03"},
       [](ScriptCluster& world) { forget_nodes(world), add_silent_machine(world); },
       {disk}},
      {{"delete-machine lab-cp-03"}, on_a_switch_for_all, {member + elsewhere, node + elsewhere, disk}},
      // Somebody is recreating the VM, and may want its disk.
      {{"delete-machine lab-worker-02", "foreign-machine lab-worker-02"}, {}, {worker}},
      {{"delete-machine lab-worker-02", "clean-up lab"}, {}, {}},
      // Without a quorum, etcd can't remove members, and the API is down.
      {{"delete-machine lab-cp-02", "delete-machine lab-cp-03"},
       {},
       {"No VM uses the disk lab-cp-02. It may still hold data from pods.", disk,
        "tbx could not search for Nodes without a VM: etcd has no leader."}},
  };
}

TEST(LeftBehindByScripts, AdoptReportsOnlyScriptLeftoversThatAreNoLongerInUse) {
  for (const Row& row : rows()) {
    ScriptCluster world;
    world.happen(row.happened);
    if (row.but) row.but(world);
    const LeftBehinds left = left_behind_by_scripts(world.clusters().front(), world.found.traces, world.host);
    std::vector<std::string> told;
    for (const LeftBehind& thing : left.things) told.push_back(world.told_by_vm(thing.what));
    for (const std::string& sentence : left.unchecked) told.push_back(sentence);
    EXPECT_EQ(told, row.left) << testing::PrintToString(row.happened);
  }
}

TEST(LeftBehindByScripts, AdoptReportsAHostsFileEntryAsStaleAfterTheSwitchSubnetChanges) {
  ScriptCluster world;
  const ScriptHosts lines = world.found.traces.hosts.at(0);
  const auto count = [&] {
    return left_behind_by_scripts(world.clusters().front(), world.found.traces, world.host).things.size();
  };
  EXPECT_EQ(count(), 0U);
  world.happen({"readdress"});
  EXPECT_EQ(world.found.traces.hosts.at(0), lines);
  EXPECT_EQ(count(), 1U);
  world.host.machines.emplace_back().switch_name = "LAB";
  EXPECT_EQ(count(), 0U) << "a VM on another switch may have this address";
}

}  // namespace
}  // namespace tbx::test
