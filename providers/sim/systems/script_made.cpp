#include "providers/sim/systems/script_made.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "engine/configs/generated_config.h"
#include "providers/sim/systems/script_remains.h"
#include "providers/sim/systems/sim_credentials.h"
#include "providers/sim/world/rules.h"
#include "providers/store/credentials.h"
#include "specs/base/json_text.h"
#include "specs/versions/versions.h"

namespace tbx::sim {

namespace {

/// Talos derives the host name from the machine's identity, so the name is stable.
std::string generated_host_name(const SimMachine& machine) {
  return fmt::format("talos-{}-{}", machine.bios_guid.substr(0, 3), machine.bios_guid.substr(3, 3));
}

std::map<std::string, std::string> config_of(const ScriptMade& wish, const std::string& endpoint) {
  std::map<std::string, std::string> config{{"cluster.controlPlane.endpoint", json_text(endpoint)},
                                            {"HostnameConfig.auto", json_text("stable")}};
  if (wish.has_cilium) {
    config["cluster.network.cni.name"] = json_text("none");
    config["cluster.proxy.disabled"] = json_text(true);
  }
  return config;
}

/// The values that all nodes of a cluster get from its first VM. That VM's BIOS GUID is cluster.id in the machine
/// configs, so the ID need not be stored.
struct Shared {
  std::string cluster_id;
  std::string endpoint;  ///< the first control plane's address at creation; never updated
};

SimDisk disk_of(LiveWorld& live, const ScriptMade& wish, const Shared& shared, const SimMachine& machine,
                bool is_control_plane) {
  SimDisk disk;
  disk.node = std::string(folder_of_scripts);
  disk.path = fmt::format("C:\\ProgramData\\Microsoft\\Windows\\{}\\{}.vhdx", folder_of_scripts, machine.name);
  disk.attached_to = machine.id;
  disk.was_booted = true;
  Installed& installed = disk.installed;
  installed.version = default_talos_version();
  installed.kubernetes_version = default_kubernetes_version(installed.version);
  installed.cluster = std::string(by_scripts) + wish.cluster;
  installed.cluster_id = shared.cluster_id;
  installed.control_plane = is_control_plane;
  installed.config = config_of(wish, shared.endpoint);
  if (is_control_plane) installed.member_id = draw_hex(live, 16);
  return disk;
}

void make_machine(LiveWorld& live, const ScriptMade& wish, Shared& shared, const std::string& name,
                  bool is_control_plane) {
  const std::uint64_t number = ++live.world.clock.machines_made;
  SimMachine machine;
  machine.name = name;
  machine.id = draw_guid(live);
  machine.bios_guid = draw_guid(live);
  machine.mac = fmt::format("00:15:5d:{0:02x}:{1:02x}:01", number / 256 % 256, number % 256);
  machine.switch_name = live.world.host.switch_name;
  machine.power = Power::running;
  machine.guest.stage = GuestStage::up;
  machine.guest.boot_id = draw_guid(live);
  machine.guest.address = lease_address(live, machine);
  if (shared.cluster_id.empty()) shared.cluster_id = cluster_id_from(machine.bios_guid);
  if (shared.endpoint.empty()) shared.endpoint = fmt::format("https://{}:6443", machine.guest.address);
  SimDisk disk = disk_of(live, wish, shared, machine, is_control_plane);
  machine.disk = disk_key(disk.node, disk.path);
  add_disk(live, std::move(disk));
  add_machine(live, std::move(machine));
}

bool is_answering(const SimMachine& machine) {
  return machine.power == Power::running && machine.guest.stage == GuestStage::up && !machine.guest.address.empty();
}

FoundNode found_node(const SimMachine& machine, const SimDisk& disk, const Machine& seen) {
  FoundNode node;
  node.machine = seen;
  node.address = machine.guest.address;
  node.role = disk.installed.control_plane ? Role::control_plane : Role::worker;
  node.talos.presence = Presence::present;
  node.talos.stage = TalosStage::running;
  node.talos.ready = true;
  node.talos.version = disk.installed.version;
  node.talos.boot_id = machine.guest.boot_id;
  node.talos.uuid = machine.bios_guid;
  node.talos.hostname = host_name_of(machine, disk);
  node.kubernetes_version = disk.installed.kubernetes_version;
  node.disk_gib = disk.size_gib;
  node.generated = flatten_config(generated_config(node.role));
  node.running = node.generated;
  for (const auto& [path, value] : disk.installed.config) node.running[path] = value;
  return node;
}

std::string name_of_cluster(const Installed& installed) {
  return installed.cluster.starts_with(by_scripts) ? installed.cluster.substr(by_scripts.size()) : installed.cluster;
}

/// A member is healthy while its VM answers. Elections and joins are not simulated.
EtcdState etcd_of(const World& world, const std::string& cluster_id) {
  EtcdState etcd;
  std::size_t healthy = 0;
  for (const auto& [key, machine] : world.machines) {
    const SimDisk* disk = disk_in(world, machine);
    if (disk == nullptr || disk->installed.cluster_id != cluster_id || disk->installed.member_id.empty()) continue;
    const bool is_up = is_answering(machine);
    healthy += is_up ? 1 : 0;
    etcd.members.push_back({.id = disk->installed.member_id,
                            .node = host_name_of(machine, *disk),
                            .healthy = is_up,
                            .leader = is_up && healthy == 1});
  }
  etcd.has_leader = healthy > etcd.members.size() / 2;
  etcd.presence = healthy > 0 ? Presence::present : Presence::unknown;
  std::ranges::sort(etcd.members, {}, &EtcdMember::id);
  return etcd;
}

}  // namespace

bool is_of_scripts(const SimDisk& disk) {
  return !disk.mark.adopted_disk.empty() || disk.installed.cluster.starts_with(by_scripts);
}

std::string host_name_of(const SimMachine& machine, const SimDisk& disk) {
  std::string given = config_text(disk.installed.config, "HostnameConfig.hostname");
  if (!given.empty()) return given;
  return is_of_scripts(disk) ? generated_host_name(machine) : machine.name;
}

std::string vm_name_of(const SimMachine& machine) {
  const std::string& disk = machine.mark.adopted_disk;
  const std::size_t begin = disk.find_last_of('\\') + 1;
  const std::string name = disk.substr(begin, disk.rfind('.') - begin);
  return name == machine.name ? "" : name;
}

Status make_script_cluster(LiveWorld& live, const ScriptMade& wish) {
  std::vector<std::pair<std::string, bool>> names;
  for (const std::string& name : wish.control_planes) names.emplace_back(name, true);
  for (const std::string& name : wish.workers) names.emplace_back(name, false);
  for (const auto& [name, is_control_plane] : names) {
    if (!machines_named(live.world, name).empty()) {
      return failure(ErrorKind::rejected, fmt::format("a VM named {} already exists: choose another name", name));
    }
  }
  // The cluster has already run, and a time of 0 means never, so the clock moves to at least 1 s.
  touch(live, EntityKind::clock, "");
  live.world.clock.now_seconds = std::max(live.now(), 1.0);
  Shared shared;
  for (const auto& [name, is_control_plane] : names) make_machine(live, wish, shared, name, is_control_plane);
  write_script_hosts(live, wish.cluster, address_in(shared.endpoint));
  install_by_scripts(live, shared.cluster_id, wish.has_cilium, wish.ingress);
  return {};
}

FoundClusters find_script_clusters(const World& world, const HostState& host) {
  std::vector<NodeOfCluster> nodes;
  for (const Machine& seen : host.machines) {
    const auto machine = world.machines.find(machine_key(seen.name, seen.id));
    const SimDisk* disk = machine == world.machines.end() ? nullptr : disk_in(world, machine->second);
    if (disk == nullptr || !is_of_scripts(*disk) || !is_answering(machine->second)) continue;
    const Installed& installed = disk->installed;
    nodes.push_back({name_of_cluster(installed), installed.cluster_id, found_node(machine->second, *disk, seen)});
  }
  FoundClusters found{clusters_of(std::move(nodes)), {}};
  std::erase_if(found.clusters, is_taken_over);
  for (FoundCluster& cluster : found.clusters) {
    cluster.etcd = etcd_of(world, cluster.id);
    add_remains(world, host, cluster);
  }
  found.traces = traces_in(world);
  return found;
}

Status save_script_cluster(const World& world, const FoundCluster& cluster, const std::filesystem::path& folder) {
  const auto first = std::ranges::find_if(
      world.machines, [&](const auto& each) { return cluster_id_from(each.second.bios_guid) == cluster.id; });
  if (first == world.machines.end()) {
    return failure(ErrorKind::rejected,
                   "the secrets of this simulated cluster are lost: its first VM is gone, or an older version of tbx "
                   "made it. To simulate a new cluster, run: tbx world FILE script-made");
  }
  std::vector<std::string> addresses;
  for (const FoundNode& node : cluster.nodes) {
    if (node.role == Role::control_plane) addresses.push_back(node.address);
  }
  return write_secrets(folder, first->second.bios_guid)
      .and_then([&] { return write_state_before_adoption(folder, cluster); })
      .and_then([&] { return write_talosconfig(folder, cluster.name, addresses); })
      .and_then([&] { return write_kubeconfig(folder, cluster.name, addresses.front()); });
}

}  // namespace tbx::sim
