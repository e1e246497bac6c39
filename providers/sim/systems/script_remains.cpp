#include "providers/sim/systems/script_remains.h"

#include <algorithm>

#include <fmt/format.h>

#include "providers/sim/systems/script_made.h"
#include "providers/sim/world/rules.h"
#include "specs/ip.h"

namespace tbx::sim {

namespace {

/// The key under which the world keeps the leftovers. No cluster of tbx can have this name.
std::string place_of_remains(const std::string& cluster) { return "scripts: " + cluster; }

const SimCluster& remains_of(const World& world, const std::string& cluster) {
  static const SimCluster none;
  const SimCluster* remains = cluster_named(world, place_of_remains(cluster));
  return remains == nullptr ? none : *remains;
}

void move_node(LiveWorld& live, const std::string& from, const std::string& to, const std::string& name) {
  change_node(live, to, name) = live.world.clusters.at(from).nodes.at(name);
  touch(live, EntityKind::node, name, from);
  live.world.clusters.at(from).nodes.erase(name);
}

bool is_unused(const SimDisk& disk) {
  return disk.attached_to.empty() && disk.mark.cluster.empty() && disk.node == folder_of_scripts;
}

bool is_by_scripts(const HostsLine& line) { return line.cluster.starts_with(by_scripts); }

/// Whether scripts wrote this line before the switch got another subnet.
bool is_old(const World& world, const HostsLine& line) {
  const auto subnet = parse_ipv4_network(world.host.subnet);
  const auto address = parse_ipv4_address(line.address);
  return is_by_scripts(line) && subnet && address && !contains(*subnet, *address);
}

}  // namespace

void leave_remains(LiveWorld& live, const SimMachine& machine) {
  const SimDisk* disk = disk_in(live.world, machine);
  if (disk == nullptr || !disk->installed.cluster.starts_with(by_scripts)) return;
  const Installed installed = disk->installed;
  const std::string place = place_of_remains(installed.cluster.substr(by_scripts.size()));
  const std::string name = host_name_of(machine, *disk);
  facts_of(live, place).id = installed.cluster_id;
  if (!installed.member_id.empty()) change_member(live, place, installed.member_id).node = name;
  SimNode& node = change_node(live, place, name);
  node.system_uuid = machine.bios_guid;
  node.kubelet_version = installed.kubernetes_version;
  node.internal_address = machine.guest.address;
  node.control_plane_taint = installed.control_plane;
}

void write_script_hosts(LiveWorld& live, const std::string& cluster, const std::string& address) {
  std::vector<HostsLine>& lines = change_hosts_file(live);
  for (const char* name : {"grafana", "prometheus", "hubble", "traefik"}) {
    lines.push_back({std::string(by_scripts) + cluster, fmt::format("{}.talos.local", name), address});
  }
}

void add_remains(const World& world, const HostState& host, FoundCluster& cluster) {
  const SimCluster& remains = remains_of(world, cluster.name);
  if (remains.facts.id == cluster.id) {
    for (const auto& [id, member] : remains.members) cluster.etcd.members.push_back({id, member.node});
  }
  const auto healthy = std::ranges::count(cluster.etcd.members, true, &EtcdMember::healthy);
  cluster.etcd.has_leader = static_cast<std::size_t>(healthy) > cluster.etcd.members.size() / 2;
  std::ranges::sort(cluster.etcd.members, {}, &EtcdMember::id);
  if (!cluster.etcd.has_leader) {
    cluster.kubernetes.reason = "etcd has no leader";
    return;
  }
  cluster.kubernetes.presence = Presence::present;
  std::vector<KubernetesNode>& nodes = cluster.kubernetes.nodes;
  for (const Machine& seen : host.machines) {
    const auto machine = world.machines.find(machine_key(seen.name, seen.id));
    const SimDisk* disk = machine == world.machines.end() ? nullptr : disk_in(world, machine->second);
    if (disk == nullptr || !is_of_scripts(*disk) || disk->installed.cluster_id != cluster.id) continue;
    KubernetesNode& node = nodes.emplace_back();
    node.name = host_name_of(machine->second, *disk);
    node.system_uuid = seen.bios_guid;
    node.ready = seen.power == Power::running && machine->second.guest.stage == GuestStage::up;
  }
  if (remains.facts.id == cluster.id) {
    for (const auto& [name, gone] : remains.nodes) {
      KubernetesNode& node = nodes.emplace_back();
      node.name = name;
      node.system_uuid = gone.system_uuid;
      node.kubelet_version = gone.kubelet_version;
      node.internal_address = gone.internal_address;
    }
  }
  std::ranges::sort(nodes, {}, &KubernetesNode::name);
}

ScriptTraces traces_in(const World& world) {
  ScriptTraces traces;
  for (const auto& [key, disk] : world.disks) {
    if (is_unused(disk)) traces.unused_disks.push_back(disk.path);
  }
  std::ranges::sort(traces.unused_disks);
  for (const HostsLine& line : world.hosts_file) {
    if (!is_by_scripts(line)) continue;
    const auto known = std::ranges::find(traces.hosts, line.address, &ScriptHosts::address);
    ScriptHosts& hosts =
        known == traces.hosts.end() ? traces.hosts.emplace_back(ScriptHosts{line.address, {}}) : *known;
    hosts.names.push_back(line.host);
  }
  traces.hosts_file = "C:\\Windows\\System32\\drivers\\etc\\hosts";
  return traces;
}

void take_remains_over(LiveWorld& live, const std::string& cluster) {
  const SimCluster remains = remains_of(live.world, cluster);
  if (remains.facts.id != facts_of(live, cluster).id) return;
  for (const auto& [name, node] : remains.nodes) move_node(live, place_of_remains(cluster), cluster, name);
}

void give_remains_back(LiveWorld& live, const std::string& cluster) {
  const auto is_of_it = [&](const auto& each) { return each.second.mark.cluster == cluster; };
  const SimCluster left = live.world.clusters.at(cluster);
  if (std::ranges::count_if(live.world.machines, is_of_it) > 1) return;
  for (const auto& [name, node] : left.nodes) move_node(live, cluster, place_of_remains(cluster), name);
}

int clean_up_remains(LiveWorld& live, const std::string& cluster) {
  const SimCluster remains = remains_of(live.world, cluster);
  std::vector<std::string> disks;
  for (const auto& [key, disk] : live.world.disks) {
    if (is_unused(disk) && disk.installed.cluster == std::string(by_scripts) + cluster) disks.push_back(key);
  }
  for (const std::string& key : disks) remove_disk(live, key);
  const auto lines =
      std::erase_if(change_hosts_file(live), [&](const HostsLine& line) { return is_old(live.world, line); });
  forget_cluster(live, place_of_remains(cluster));
  return static_cast<int>(remains.members.size() + remains.nodes.size() + disks.size() + lines);
}

}  // namespace tbx::sim
