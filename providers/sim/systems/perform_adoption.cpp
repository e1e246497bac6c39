// Simulates adopting VMs that scripts made. Only their notes change. From then on the world treats their cluster like a
// cluster of tbx, and keeps its etcd members and Nodes as they are.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "providers/sim/systems/perform.h"
#include "providers/sim/systems/script_made.h"
#include "providers/sim/systems/script_remains.h"
#include "providers/sim/world/rules.h"
#include "specs/base/json_text.h"

namespace tbx::sim {

namespace {

std::string machine_with_id(const World& world, const std::string& id) {
  const auto place = std::ranges::find_if(world.machines, [&](const auto& each) { return each.second.id == id; });
  return place == world.machines.end() ? "" : place->first;
}

/// Files the VM under another name: its node's name, or its name in Hyper-V. Returns the new key.
std::string file_machine_under(LiveWorld& live, const std::string& key, const std::string& name) {
  SimMachine machine = live.world.machines.at(key);
  if (name.empty() || machine.name == name) return key;
  remove_machine(live, key);
  machine.name = name;
  std::string now = machine_key(name, machine.id);
  wake_at(live, std::max(live.now(), machine.guest.until), now);
  add_machine(live, std::move(machine));
  return now;
}

/// Files the VM's disk under this node, with this mark. The disk keeps its ID and path.
void file_disk_under(LiveWorld& live, const std::string& machine, const std::string& node, const Mark& mark) {
  const std::string key = live.world.machines.at(machine).disk;
  SimDisk disk = live.world.disks.at(key);
  const std::string id = disk.id;
  remove_disk(live, key);
  disk.node = node;
  disk.mark = mark;
  const std::string now = disk_key(disk.node, disk.path);
  add_disk(live, std::move(disk)).id = id;
  change_machine(live, machine).disk = now;
}

/// Sets up the cluster-wide state when the cluster's first VM is adopted.
void begin_cluster(LiveWorld& live, const std::string& cluster, const Installed& installed) {
  const SimCluster* known = cluster_named(live.world, cluster);
  if (known != nullptr && known->facts.id == installed.cluster_id) return;
  forget_cluster(live, cluster);
  ClusterFacts& facts = facts_of(live, cluster);
  facts.id = installed.cluster_id;
  facts.bootstraps = facts.incarnation = 1;
  facts.kubernetes_version = installed.kubernetes_version;
  const auto network = installed.config.find("cluster.network.cni.name");
  facts.flannel = network == installed.config.end() || network->second != json_text("none");
  for (const char* name : {"default", "kube-node-lease", "kube-public", "kube-system"}) {
    touch(live, EntityKind::kube_namespace, name, cluster);
    live.world.clusters.at(cluster).namespaces[name] = {};
  }
  take_remains_over(live, cluster);
  bring_back_charts(live, cluster, installed.cluster_id);
  facts_of(live, cluster).network_installed = !facts_of(live, cluster).flannel;
}

void add_member(LiveWorld& live, const std::string& cluster, const std::string& key) {
  const SimMachine& machine = live.world.machines.at(key);
  Installed& installed = change_disk(live, machine.disk).installed;
  installed.etcd_incarnation = 1;
  SimMember& member = change_member(live, cluster, installed.member_id);
  member.node = machine.name;
  member.incarnation = 1;
  member.peer = machine.guest.address;
  std::vector<std::string>& control_planes = facts_of(live, cluster).control_planes;
  control_planes.push_back(machine.name);
  std::ranges::sort(control_planes);
}

/// The earliest time in a world, since 0 means never.
constexpr double first_moment = 1e-6;

/// Adds a Node that has been Ready for a long time.
void add_node(LiveWorld& live, const std::string& cluster, const std::string& key) {
  const std::string uid = draw_guid(live);
  SimMachine& machine = change_machine(live, key);
  const Installed& installed = live.world.disks.at(machine.disk).installed;
  const double then = std::max(live.now(), first_moment);
  machine.guest.registered = true;
  machine.guest.api_at = installed.control_plane ? then : 0;
  SimNode& node = change_node(live, cluster, machine.name);
  node.uid = uid;
  node.system_uuid = machine.bios_guid;
  node.kubelet_version = installed.kubernetes_version;
  node.internal_address = machine.guest.address;
  node.control_plane_taint = installed.control_plane;
  node.network_at = node.ready_since = then;
}

void leave_cluster(LiveWorld& live, const std::string& cluster, const std::string& key) {
  const SimMachine& machine = live.world.machines.at(key);
  const std::string member = live.world.disks.at(machine.disk).installed.member_id;
  touch(live, EntityKind::node, machine.name, cluster);
  touch(live, EntityKind::member, member, cluster);
  SimCluster& left = live.world.clusters[cluster];
  left.nodes.erase(machine.name);
  left.members.erase(member);
  std::erase(facts_of(live, cluster).control_planes, machine.name);
  give_remains_back(live, cluster);
  if (left.nodes.empty()) keep_charts_aside(live, cluster);
}

}  // namespace

Status effect(LiveWorld& live, const AdoptMachine& op, const Setting&) {
  const std::string found = machine_with_id(live.world, op.machine_id);
  if (found.empty()) return no_machine(op.target);
  const SimMachine& machine = live.world.machines.at(found);
  if (!machine.mark.cluster.empty() && machine.mark.cluster_id != op.mark->cluster_id) {
    return failure(ErrorKind::refused,
                   fmt::format("the VM {} belongs to another cluster that tbx manages", machine.name));
  }
  if (!machine.mark.cluster.empty()) return {};
  const std::string key = file_machine_under(live, found, op.target);
  const Mark& mark = *op.mark;
  change_machine(live, key).mark = mark;
  if (!live.world.disks.contains(live.world.machines.at(key).disk)) return {};
  file_disk_under(live, key, op.target, mark);
  const std::string disk = live.world.machines.at(key).disk;
  if (!is_of_scripts(live.world.disks.at(disk))) return {};
  begin_cluster(live, mark.cluster, live.world.disks.at(disk).installed);
  if (live.world.disks.at(disk).installed.control_plane) add_member(live, mark.cluster, key);
  change_disk(live, disk).installed.cluster = mark.cluster;
  add_node(live, mark.cluster, key);
  settle_machine(live, key);
  return {};
}

Status effect(LiveWorld& live, const ReleaseMachine& op, const Setting& setting) {
  const std::string key = our_machine_key(live.world, op.target, setting);
  if (key.empty()) return {};
  const std::string cluster = live.world.machines.at(key).mark.cluster;
  if (live.world.disks.contains(live.world.machines.at(key).disk)) {
    leave_cluster(live, cluster, key);
    file_disk_under(live, key, std::string(folder_of_scripts), {});
    Installed& installed = change_disk(live, live.world.machines.at(key).disk).installed;
    installed.cluster = std::string(by_scripts) + cluster;
  }
  const std::string now = file_machine_under(live, key, vm_name_of(live.world.machines.at(key)));
  change_machine(live, now).mark = {};
  return {};
}

}  // namespace tbx::sim
