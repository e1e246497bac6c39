// Hyper-V: names that are not unique, disks that survive their VM, and what can't be changed while it runs.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "engine/facts/ownership.h"
#include "providers/sim/systems/perform.h"
#include "providers/sim/world/rules.h"

namespace tbx::sim {

namespace {

/// The VM with this ID, or without an ID this cluster's VM with this name. Empty: there is none.
std::string find_machine(const World& world, const std::string& node, const std::string& id, const Setting& setting) {
  if (id.empty()) {
    return our_machine_key(world, node, setting);
  }
  std::string key = machine_key(node, id);
  return world.machines.contains(key) ? key : "";
}

bool same_thing(const Mark& left, const Mark& right) {
  return left.cluster == right.cluster && left.node == right.node;
}

Mark completed(Mark mark, const Setting& setting) {
  mark.cluster_id = mark.cluster_id.empty() ? known_cluster_id(setting) : mark.cluster_id;
  mark.made_from = setting.spec.file;
  add_place(mark, setting.spec);
  return mark;
}

/// The disk in the node's folder that carries this cluster's mark.
std::string our_disk(const World& world, const Mark& mark) {
  for (std::string& key : disks_of_node(world, mark.node)) {
    if (same_thing(world.disks.at(key).mark, mark)) {
      return std::move(key);
    }
  }
  return {};
}

tl::unexpected<Error> while_running(const std::string& what, const SimMachine& machine) {
  return failure(ErrorKind::rejected, fmt::format("{} {} is not possible while it is running", what, machine.name),
                 fmt::format("The operation cannot be performed while the virtual machine is in its current state. "
                             "Virtual machine ID {}",
                             machine.id));
}

/// 0 means that the host has no limit.
bool has_room(const SwitchedHost& host, int cpu_count, std::int64_t memory_mib) {
  return (host.processor_count == 0 || cpu_count <= host.processor_count) &&
         (host.memory_mib == 0 || memory_mib < host.memory_mib);
}

/// Hyper-V starts a VM only if the host has enough free memory for it.
bool has_memory_for(const World& world, const std::string& key) {
  std::int64_t used = 0;
  for (const auto& [other, machine] : world.machines) {
    if (other != key && (machine.power == Power::off || machine.power == Power::saved)) continue;
    used += machine.memory_mib;
  }
  return world.host.memory_mib == 0 || used < world.host.memory_mib;
}

/// Completes a VM that a killed tool left half made.
Status complete(LiveWorld& live, const std::string& key, const CreateMachine& op) {
  if (!live.world.machines.at(key).mark.bios_guid.empty()) {
    return {};
  }
  SimMachine& machine = change_machine(live, key);
  machine.cpu_count = op.cpu_count;
  machine.memory_mib = op.memory_mib;
  machine.mark.bios_guid = machine.bios_guid;
  machine.mac = machine.mark.mac = op.mark->mac;
  machine.mark.own_mac = op.mark->own_mac;
  machine.has_own_card_outside = op.has_own_card_outside && !op.mark->own_mac.empty();
  if (live.world.disks.contains(machine.disk)) {
    change_disk(live, machine.disk).mark = machine.mark;
  }
  return {};
}

SimMachine made_from(const CreateMachine& op, const Mark& mark) {
  SimMachine machine;
  machine.name = op.target;
  machine.cpu_count = op.cpu_count;
  machine.memory_mib = op.memory_mib;
  machine.switch_name = op.switch_name;
  machine.image = op.image;
  machine.image_cache = op.image_cache;
  machine.mark = mark;
  machine.mac = mark.mac;
  machine.has_own_card_outside = op.has_own_card_outside && !mark.own_mac.empty();
  return machine;
}

}  // namespace

tl::unexpected<Error> no_machine(const std::string& node) {
  return failure(ErrorKind::rejected, fmt::format("there is no VM {}", node),
                 fmt::format("Hyper-V was unable to find a virtual machine with name \"{}\".", node));
}

Status effect(LiveWorld& live, const CreateDisk& op, const Setting& setting) {
  if (!op.mark->image.empty() && !std::ranges::binary_search(live.world.host.images, op.mark->image)) {
    return failure(ErrorKind::rejected, fmt::format("the disk image {} is not on the host", op.mark->image));
  }
  std::string path = disk_path(setting.spec.hyperv.path, setting.spec.name, op.target);
  auto existing = live.world.disks.find(disk_key(op.target, path));
  if (existing != live.world.disks.end()) {
    if (same_thing(existing->second.mark, *op.mark)) {
      return {};
    }
    return failure(ErrorKind::rejected, fmt::format("the disk {} exists already: move it away", path),
                   "Failed to create the virtual hard disk. The file exists. (0x80070050)");
  }
  SimDisk disk;
  disk.node = op.target;
  disk.path = path;
  disk.size_gib = op.size_gib;
  disk.mark = completed(*op.mark, setting);
  // A VM whose disk is gone looks for it at that place.
  if (const std::string key = our_machine_key(live.world, op.target, setting); !key.empty()) {
    disk.attached_to = live.world.machines.at(key).id;
    change_machine(live, key).disk = disk_key(op.target, path);
  }
  add_disk(live, std::move(disk));
  return {};
}

Status effect(LiveWorld& live, const ChangeToIso& op, const Setting& setting) {
  const std::string key = find_machine(live.world, op.target, op.machine_id, setting);
  if (key.empty()) {
    return no_machine(op.target);
  }
  const std::string disk = live.world.machines.at(key).disk;
  if (!live.world.disks.contains(disk) || live.world.disks.at(disk).was_booted) {
    return failure(ErrorKind::refused,
                   fmt::format("the disk of {} is not empty, so tbx does not replace it", op.target), "identity");
  }
  power_off(live, key);
  change_machine(live, key).image = op.image;
  change_machine(live, key).image_cache.clear();
  change_machine(live, key).mark.image.clear();
  SimDisk& blank = change_disk(live, disk);
  blank.mark.image.clear();
  blank.size_gib = op.size_gib;
  change_host(live).disk_images_start = Presence::absent;
  return {};
}

Status effect(LiveWorld& live, const CreateMachine& op, const Setting& setting) {
  if (const std::string key = our_machine_key(live.world, op.target, setting); !key.empty()) {
    return complete(live, key, op);
  }
  if (op.switch_name != live.world.host.switch_name) {
    return failure(ErrorKind::rejected, fmt::format("the host has no switch \"{}\"", op.switch_name),
                   fmt::format("Hyper-V was unable to find a virtual switch with name \"{}\".", op.switch_name));
  }
  if (!op.mark->own_mac.empty() && !op.has_own_card_outside &&
      !live.world.host.own_switches.contains(own_switch_name(setting.spec.name))) {
    return failure(ErrorKind::rejected,
                   fmt::format("the host has no switch \"{}\"", own_switch_name(setting.spec.name)));
  }
  if (!op.image.empty() && !std::ranges::binary_search(live.world.host.images, op.image)) {
    return failure(ErrorKind::rejected, fmt::format("the boot image {} is not on the host", op.image),
                   "The specified path does not exist. (0x80070003)");
  }
  std::string disk = our_disk(live.world, *op.mark);
  if (disk.empty() || !live.world.disks.at(disk).attached_to.empty()) {
    return failure(
        ErrorKind::rejected,
        fmt::format(
            "the virtual disk of {} is missing, or attached to another VM: tbx plan shows which, and what to do",
            op.target),
        "The system cannot find the file specified. (0x80070002)");
  }
  SimMachine machine = made_from(op, completed(*op.mark, setting));
  machine.id = draw_guid(live);
  machine.bios_guid = op.mark->bios_guid.empty() ? draw_guid(live) : op.mark->bios_guid;
  machine.mark.bios_guid = machine.bios_guid;
  machine.disk = disk;
  SimDisk& attached = change_disk(live, disk);
  attached.attached_to = machine.id;
  attached.mark = machine.mark;
  add_machine(live, std::move(machine));
  return {};
}

Status effect(LiveWorld& live, const ResizeMachine& op, const Setting& setting) {
  std::string key = find_machine(live.world, op.target, op.machine_id, setting);
  if (key.empty()) {
    return no_machine(op.target);
  }
  const SimMachine& machine = live.world.machines.at(key);
  if (machine.cpu_count == op.cpu_count && machine.memory_mib == op.memory_mib) {
    return {};
  }
  if (machine.power != Power::off) {
    return while_running("resizing", machine);
  }
  if (op.memory_mib % 2 != 0) {
    return failure(ErrorKind::rejected, fmt::format("the memory of {} must be an even number of MiB", op.target));
  }
  if (!has_room(live.world.host, op.cpu_count, op.memory_mib)) {
    return failure(ErrorKind::rejected,
                   fmt::format("the host has fewer processors or less memory than {} needs", op.target),
                   "Not enough resources are available. (0x800705AA)");
  }
  SimMachine& changed = change_machine(live, key);
  changed.cpu_count = op.cpu_count;
  changed.memory_mib = op.memory_mib;
  return {};
}

Status effect(LiveWorld& live, const ConfigureMachine& op, const Setting& setting) {
  const std::string key = find_machine(live.world, op.target, op.machine_id, setting);
  if (key.empty()) {
    return no_machine(op.target);
  }
  if (!op.switch_name.empty() && op.switch_name != live.world.host.switch_name) {
    return failure(ErrorKind::rejected, fmt::format("the host has no switch \"{}\"", op.switch_name));
  }
  const SimMachine& machine = live.world.machines.at(key);
  const auto is_asked = [&](MachineSetting setting) {
    return std::ranges::find(op.settings, setting) != op.settings.end();
  };
  const auto is_blocked = [&](MachineSetting setting) { return is_asked(setting) && needs_machine_off(setting); };
  if (machine.power != Power::off && std::ranges::any_of(machine.unfit_settings, is_blocked)) {
    return while_running("configuring", machine);
  }
  SimMachine& changed = change_machine(live, key);
  std::erase_if(changed.unfit_settings, is_asked);
  if (!op.switch_name.empty()) connect(live, key, op.switch_name);
  return {};
}

Status effect(LiveWorld& live, const StartMachine& op, const Setting& setting) {
  std::string key = find_machine(live.world, op.target, op.machine_id, setting);
  if (key.empty()) {
    return no_machine(op.target);
  }
  if (!live.world.disks.contains(live.world.machines.at(key).disk)) {
    return failure(ErrorKind::rejected, fmt::format("VM {} can't start: its disk is gone", op.target),
                   "Synthetic SCSI Controller: Attachment not found. The system cannot find the file specified. "
                   "(0x80070002)");
  }
  if (live.world.machines.at(key).power != Power::running && !has_memory_for(live.world, key)) {
    return failure(ErrorKind::rejected, "the host does not have enough free memory for this VM",
                   "Not enough memory (0x8007000E)");
  }
  power_on(live, key);
  return {};
}

Status effect(LiveWorld& live, const StopMachine& op, const Setting& setting) {
  std::string key = find_machine(live.world, op.target, op.machine_id, setting);
  if (key.empty()) {
    return no_machine(op.target);
  }
  if (live.world.machines.at(key).power != Power::off) {
    power_off(live, key);
  }
  return {};
}

Status effect(LiveWorld& live, const DeleteMachine& op, const Setting& setting) {
  std::string key = find_machine(live.world, op.target, op.machine_id, setting);
  if (key.empty()) {
    return {};
  }
  SimMachine machine = live.world.machines.at(key);
  if (machine.power != Power::off) {
    return while_running("deleting", machine);
  }
  if (live.world.disks.contains(machine.disk)) {
    change_disk(live, machine.disk).attached_to.clear();
  }
  remove_machine(live, key);
  settle_after_loss(live, machine.mark.cluster, machine.name);
  return {};
}

}  // namespace tbx::sim
