// Tests the clusters that tbx adopt refuses: the situation, the advice, and that following the advice removes the
// obstacle.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "specs/base/json_text.h"
#include "tests/support/worlds/script_cluster.h"

namespace tbx::test {
namespace {

using Verbs = std::vector<std::string>;

struct Row {
  const char* found;
  Verbs happened = {};
  std::function<void(FoundCluster&, HostState&)> but = {};  ///< changes facts that no verb can change
  const char* says;
  Verbs next = {};  ///< what the user does next, besides undoing `but`
};

void set_all(FoundCluster& cluster, const std::string& path, const std::string& value) {
  for (FoundNode& node : cluster.nodes) node.running[path] = value;
}

/// Makes it look as if this VM of the cluster did not answer.
Machine& lose(FoundCluster& cluster, HostState& host, const std::string& name) {
  std::erase_if(cluster.nodes, [&](const FoundNode& node) { return node.machine.name == name; });
  return *std::ranges::find(host.machines, name, &Machine::name);
}

std::vector<Row> about_machines() {
  return {
      {.found = "etcd without a leader",
       .happened = {"power-off lab-cp-02", "power-off lab-cp-03"},
       .says = "etcd has no leader, so it can't work: start all control planes",
       .next = {"power-on lab-cp-02", "power-on lab-cp-03"}},
      {.found = "a control plane that is off",
       .happened = {"power-off lab-cp-03"},
       .says = "the VM lab-cp-03 is the etcd member <lab-cp-03>, but its Talos did not answer: start the VM",
       .next = {"power-on lab-cp-03"}},
      {.found = "a worker that is off, under another name",
       .happened = {"rename-machine lab-worker-02 build"},
       .says = "the VM build is the Node <lab-worker-02>, but its Talos did not answer: start the VM",
       .next = {"rename-machine build lab-worker-02", "power-on lab-worker-02"}},
      {.found = "a control plane without a VM",
       .happened = {"delete-machine lab-cp-03"},
       .says = "but its VM is gone: remove the member with the command above",
       .next = {"clean-up lab"}},
      {.found = "a control plane on another host",
       .but =
           [](FoundCluster& cluster, HostState& host) {
             const std::string id = lose(cluster, host, "lab-cp-03").id;
             std::erase_if(host.machines, [&](const Machine& machine) { return machine.id == id; });
           },
       .says = "but not in a VM on this computer, and tbx can't manage a cluster that spans several hosts: remove the "
               "node"},
      {.found = "two VMs with one BIOS GUID",
       .but =
           [](FoundCluster&, HostState& host) {
             host.machines.push_back(host.machines.front());
             host.machines.back().id = "copy";
           },
       .says = "so one is a copy: keep the VM that runs the node, and remove the copy"},
      {.found = "a VM of generation 1",
       .but = [](FoundCluster& cluster, HostState&) { cluster.nodes.back().is_generation_1 = true; },
       .says = "the VM lab-worker-02 is of generation 1, and tbx manages only those of generation 2: replace the node"},
      {.found = "notes with the mark of another cluster",
       .but =
           [](FoundCluster& cluster, HostState& host) {
             Machine& machine = lose(cluster, host, "lab-worker-02");
             machine.mark.cluster = machine.mark.cluster_id = "shop";
           },
       .says = "but the VM's notes say that it belongs to the cluster shop. If the notes are right, run: kubectl "
               "delete node "
               "<lab-worker-02>. If they are wrong, clear them: Get-VM -Id "},
  };
}

std::vector<Row> about_etcd() {
  const auto with_etcd = [](const std::function<void(EtcdState&)>& change) {
    return [change](FoundCluster& cluster, HostState&) { change(cluster.etcd); };
  };
  return {
      {.found = "an alarm",
       .but = with_etcd([](EtcdState& etcd) { etcd.alarms = {"NOSPACE"}; }),
       .says = "talosctl etcd alarm disarm"},
      {.found = "a sick member",
       .but = with_etcd([](EtcdState& etcd) { etcd.members[0].healthy = false; }),
       .says = "is not healthy: talosctl service etcd shows why"},
      {.found = "a member that learns",
       .but = with_etcd([](EtcdState& etcd) { etcd.members[0].learner = true; }),
       .says = "is still a learner: wait"},
      {.found = "an unknown member",
       .but = with_etcd([](EtcdState& etcd) {
         etcd.members.push_back({"00000000000000a2", "", false});
       }),
       .says = "but its VM is gone: remove the member"},
  };
}

std::vector<Row> about_clusters() {
  const auto with_all = [](const std::function<void(FoundNode&)>& change) {
    return [change](FoundCluster& cluster, HostState&) { std::ranges::for_each(cluster.nodes, change); };
  };
  return {
      {.found = "Talos below 1.11",
       .but = with_all([](FoundNode& node) { node.talos.version = "v1.10.9"; }),
       .says = "upgrade it first"},
      {.found = "a layout that can't be read",
       .but = with_all([](FoundNode& node) { node.running.erase("cluster.controlPlane.endpoint"); }),
       .says = "update tbx"},
      {.found = "a name that is no DNS label",
       .but = [](FoundCluster& cluster, HostState&) { cluster.name = "Ann's lab"; },
       .says = "change cluster.clusterName"},
      {.found = "Omni",
       .but = with_all([](FoundNode& node) { node.running["SideroLinkConfig.apiUrl"] = json_text("grpc://omni"); }),
       .says = "Keep the cluster in Omni, or take it out"},
      {.found = "different images",
       .but = [](FoundCluster& cluster, HostState&) { cluster.nodes[1].talos.schematic = std::string(64, 'a'); },
       .says = "upgrade them all to the same image"},
      {.found = "no discovery, and addresses by DHCP",
       .but = [](FoundCluster& cluster,
                 HostState&) { set_all(cluster, "cluster.discovery.enabled", json_text(false)); },
       .says = "set cluster.discovery.enabled to true"},
      {.found = "settings that the first apply would take away",
       .but = [](FoundCluster& cluster,
                 HostState&) { cluster.nodes.back().running["machine.network.nameservers"] = R"(["192.168.1.1"])"; },
       .says = "machine.network.nameservers of lab-worker-02"},
  };
}

/// All objections of tbx adopt, with the nodes named by their VMs.
std::string told(const ScriptCluster& world, const FoundCluster& cluster, const HostState& host) {
  std::string text;
  for (const Refusal& refusal : adoption_of(cluster, host).obstacles) text += refusal.reason + "\n";
  return world.told_by_vm(text);
}

void expect_way_out(const Row& row) {
  ScriptCluster world;
  world.happen(row.happened);
  FoundCluster cluster = world.clusters().front();
  HostState host = world.host;
  if (row.but) row.but(cluster, host);
  const std::string says = told(world, cluster, host);
  EXPECT_NE(says.find(row.says), std::string::npos) << row.found << ":\n" << says;
  world.happen(row.next);
  EXPECT_EQ(told(world, world.clusters().front(), world.host), "") << row.found;
}

TEST(RefusedAdoptions, FollowingTheAdviceRemovesEachObstacleToAdoption) {
  for (const Row& row : about_machines()) expect_way_out(row);
  for (const Row& row : about_etcd()) expect_way_out(row);
  for (const Row& row : about_clusters()) expect_way_out(row);
}

}  // namespace
}  // namespace tbx::test
