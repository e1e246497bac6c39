// Verbs that disturb the host: power, VMs, disks, addresses.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "engine/rules/node_network.h"
#include "providers/sim/systems/script_remains.h"
#include "providers/sim/verbs/disturbances.h"
#include "providers/sim/world/rules.h"
#include "providers/sim/world/state.h"
#include "specs/did_you_mean.h"
#include "specs/ip.h"

namespace tbx::sim {

namespace {

using Words = std::span<const std::string>;

std::vector<std::string> machine_names(const World& world) {
  std::vector<std::string> names;
  for (const auto& [key, machine] : world.machines) {
    names.push_back(machine.name);
  }
  return names;
}

/// The mark of any machine or disk of this cluster; empty when it has none.
Mark mark_of_cluster(const World& world, const std::string& cluster) {
  for (const auto& [key, machine] : world.machines) {
    if (machine.mark.cluster == cluster) {
      return machine.mark;
    }
  }
  for (const auto& [key, disk] : world.disks) {
    if (disk.mark.cluster == cluster) {
      return disk.mark;
    }
  }
  return {};
}

std::string free_node_address(const World& world, const Mark& mark) {
  auto subnet = parse_ipv4_network(mark.node_subnet);
  if (!subnet) {
    return {};
  }
  std::set<std::string> taken;
  for (const auto& [key, machine] : world.machines) {
    taken.insert(machine.mark.node_address);
  }
  for (const auto& [key, disk] : world.disks) {
    taken.insert(disk.mark.node_address);
  }
  std::uint32_t first = mark.role == RoleMark::control_plane ? 11 : 51;
  for (std::uint32_t offset = first; offset < first + 10000; ++offset) {
    std::string address = format_address(nth_address(*subnet, offset).value_or(Ipv4Address{}));
    if (!taken.contains(address)) {
      return address;
    }
  }
  return {};
}

/// The mark of an old disk, as an earlier VM of the node would have left it.
Mark old_mark(LiveWorld& live, const std::string& node) {
  std::string cluster = cluster_of_node(live.world, node);
  Mark mark = cluster.empty() ? Mark{} : mark_of_cluster(live.world, cluster);
  if (mark.cluster.empty()) {
    return {};
  }
  mark.node = node;
  mark.role = RoleMark::none;  // that of the node whose mark this was
  mark.pool.clear();
  ClusterSpec named;
  named.name = cluster;
  add_place(mark, named);
  mark.node_address = free_node_address(live.world, mark);
  mark.mac = static_mac(cluster, node);
  mark.bios_guid = draw_guid(live);
  return mark;
}

std::string folder_of(const World& world, const std::string& node) {
  std::string cluster = cluster_of_node(world, node);
  std::size_t dash = node.rfind('-', node.rfind('-') == std::string::npos ? 0 : node.rfind('-') - 1);
  return !cluster.empty() ? cluster : dash == std::string::npos ? node : node.substr(0, dash);
}

std::string known_folder(const World& world) {
  for (const auto& [key, disk] : world.disks) {
    std::size_t end = disk.path.find("\\tbx\\");
    if (end != std::string::npos) {
      return disk.path.substr(0, end);
    }
  }
  return {};
}

}  // namespace

tl::unexpected<Error> not_there(const char* what, const std::string& name, const std::vector<std::string>& names) {
  return failure(ErrorKind::rejected, fmt::format("there is no {} \"{}\"{}", what, name, did_you_mean(name, names)));
}

Result<std::string> machine_of(const World& world, const std::string& name) {
  std::string key = marked_machine(world, "", name);
  if (!key.empty()) {
    return key;
  }
  std::vector<std::string> keys = machines_named(world, name);
  if (keys.empty()) {
    return not_there("machine", name, machine_names(world));
  }
  return keys.front();
}

Result<std::string> cut_power(LiveWorld& live, Words arguments) {
  return machine_of(live.world, arguments[0]).map([&](const std::string& key) {
    power_off(live, key);
    return fmt::format("VM {} is off", arguments[0]);
  });
}

Result<std::string> give_power(LiveWorld& live, Words arguments) {
  auto key = machine_of(live.world, arguments[0]);
  if (!key) {
    return tl::unexpected(key.error());
  }
  if (!live.world.disks.contains(live.world.machines.at(*key).disk)) {
    return failure(ErrorKind::rejected, fmt::format("VM {} can't start: its disk is gone", arguments[0]));
  }
  power_on(live, *key);
  return fmt::format("VM {} starts", arguments[0]);
}

Result<std::string> take_machine(LiveWorld& live, Words arguments) {
  auto key = machine_of(live.world, arguments[0]);
  if (!key) {
    return tl::unexpected(key.error());
  }
  power_off(live, *key);
  SimMachine machine = live.world.machines.at(*key);
  leave_remains(live, machine);
  if (live.world.disks.contains(machine.disk)) {
    change_disk(live, machine.disk).attached_to.clear();
  }
  remove_machine(live, *key);
  settle_after_loss(live, machine.mark.cluster, machine.name);
  return fmt::format("VM {} ({}) is deleted; its disk stays", machine.name, machine.id);
}

Result<std::string> take_disk(LiveWorld& live, Words arguments) {
  std::vector<std::string> disks = disks_of_node(live.world, arguments[0]);
  if (disks.empty()) {
    std::vector<std::string> names;
    for (const auto& [key, disk] : live.world.disks) {
      names.push_back(disk.node);
    }
    return not_there("disk of", arguments[0], names);
  }
  std::string path = live.world.disks.at(disks.front()).path;
  std::string cluster = live.world.disks.at(disks.front()).mark.cluster;
  for (const std::string& key : machines_named(live.world, arguments[0])) {
    if (live.world.machines.at(key).disk == disks.front()) {
      power_off(live, key);
      change_machine(live, key).disk.clear();
    }
  }
  remove_disk(live, disks.front());
  settle_after_loss(live, cluster, arguments[0]);
  return fmt::format("disk {} is deleted", path);
}

Result<std::string> leave_disk(LiveWorld& live, Words arguments) {
  bool foreign = arguments.size() == 2;
  if (foreign && arguments[1] != "--foreign") {
    return failure(
        ErrorKind::rejected,
        fmt::format("\"{}\" is not an option: use --foreign for a disk that tbx did not make", arguments[1]));
  }
  const std::string& node = arguments[0];
  SimDisk disk;
  disk.node = node;
  disk.path = disk_path(known_folder(live.world), folder_of(live.world, node), node);
  if (live.world.disks.contains(disk_key(node, disk.path))) {
    return failure(ErrorKind::rejected,
                   fmt::format("{} already has a disk: to get a disk without a VM, use delete-machine {}", node, node));
  }
  disk.was_booted = true;
  disk.mark = foreign ? Mark{} : old_mark(live, node);
  bool ours = !disk.mark.cluster.empty();
  add_disk(live, disk);
  return fmt::format("disk {} was created, {}", disk.path,
                     ours ? "as if tbx had made it" : "as if another program had made it");
}

Result<std::string> make_foreign_machine(LiveWorld& live, Words arguments) {
  SimDisk disk;
  disk.node = arguments[0];
  std::uint64_t number = ++live.world.clock.machines_made;
  disk.path = fmt::format("C:\\VMs\\{}\\{}-{}.vhdx", arguments[0], arguments[0], number);
  SimMachine machine;
  machine.name = arguments[0];
  machine.id = draw_guid(live);
  machine.bios_guid = draw_guid(live);
  machine.mac = fmt::format("00:15:5d:{0:02x}:{1:02x}:01", number / 256 % 256, number % 256);
  machine.switch_name = live.world.host.switch_name;
  machine.disk = disk_key(disk.node, disk.path);
  machine.power = Power::running;
  machine.guest.address = lease_address(live, machine);
  disk.attached_to = machine.id;
  disk.was_booted = true;
  std::string id = machine.id;
  add_disk(live, std::move(disk));
  add_machine(live, std::move(machine));
  return fmt::format("VM {} ({}) was created; it does not belong to tbx", arguments[0], id);
}

Result<std::string> rename_machine(LiveWorld& live, Words arguments) {
  auto key = machine_of(live.world, arguments[0]);
  if (!key) {
    return tl::unexpected(key.error());
  }
  // Running machines are known by their names here, so the VM is powered off first.
  power_off(live, *key);
  SimMachine machine = live.world.machines.at(*key);
  remove_machine(live, *key);
  machine.name = arguments[1];
  const std::string id = add_machine(live, std::move(machine)).id;
  return fmt::format("VM {} is off, and is now called {} ({})", arguments[0], arguments[1], id);
}

Result<std::string> remake_machine(LiveWorld& live, Words arguments) {
  auto key = machine_of(live.world, arguments[0]);
  if (!key) {
    return tl::unexpected(key.error());
  }
  // Copies the notes and the mark beside the disk, as a person would who wants the VM back.
  SimMachine machine = live.world.machines.at(*key);
  remove_machine(live, *key);
  machine.id = draw_guid(live);
  machine.bios_guid = draw_guid(live);
  if (live.world.disks.contains(machine.disk)) {
    change_disk(live, machine.disk).attached_to = machine.id;
  }
  const SimMachine& made = add_machine(live, std::move(machine));
  std::string uuid = made.bios_guid;
  settle_machine(live, machine_key(made.name, made.id));
  return fmt::format("VM {} was replaced by a new VM with the UUID {}", arguments[0], uuid);
}

Result<std::string> readdress(LiveWorld& live, Words arguments) {
  std::string before = live.world.host.subnet;
  if (arguments.empty()) {
    move_subnet(live);
  } else {
    auto subnet = parse_ipv4_network(arguments[0]);
    if (!subnet || subnet->prefix_length > 27) {
      return failure(ErrorKind::rejected,
                     subnet ? fmt::format("{} has too few addresses for a switch", arguments[0]) : subnet.error());
    }
    move_to_subnet(live, *subnet);
  }
  return fmt::format("the switch's subnet was {} and is now {}; every running machine has a new address", before,
                     live.world.host.subnet);
}

}  // namespace tbx::sim
