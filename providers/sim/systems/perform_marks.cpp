// Simulates the marks that tbx writes into VMs' notes and beside their disks.
#include <algorithm>
#include <vector>

#include "engine/facts/ownership.h"
#include "providers/sim/systems/perform.h"

namespace tbx::sim {

namespace {

/// Changes the mark both in the VM's notes and beside its disk.
template <class Change>
Status change_mark(LiveWorld& live, const std::string& node, const Setting& setting, const Change& change) {
  const std::string key = our_machine_key(live.world, node, setting);
  if (key.empty()) {
    return no_machine(node);
  }
  const SimMachine& machine = live.world.machines.at(key);
  Mark mark = machine.mark;
  change(mark);
  if (mark != machine.mark) {
    add_place(mark, setting.spec);
    const std::string disk = machine.disk;
    change_machine(live, key).mark = mark;
    if (live.world.disks.contains(disk)) change_disk(live, disk).mark = mark;
  }
  return {};
}

/// A mark records the furthest stage of the bootstrap, and never goes back.
Status raise_mark(LiveWorld& live, const std::string& node, const Setting& setting, BootstrapMark to) {
  return change_mark(live, node, setting, [&](Mark& mark) { mark.bootstrap = std::max(mark.bootstrap, to); });
}

/// Marks the cluster's VMs as asleep or awake. Skips half-made VMs, which have no notes yet.
Status mark_all(LiveWorld& live, const Setting& setting, bool is_asleep) {
  std::vector<std::string> nodes;
  for (const auto& [key, machine] : live.world.machines) {
    const bool is_whole = machine.mark.cluster == setting.spec.name && !machine.mark.bios_guid.empty();
    if (is_whole && our_machine_key(live.world, machine.name, setting) == key) nodes.push_back(machine.name);
  }
  for (const std::string& node : nodes) {
    Status marked = change_mark(live, node, setting, [&](Mark& mark) { mark.is_asleep = is_asleep; });
    if (!marked) return marked;
  }
  return {};
}

}  // namespace

Status effect(LiveWorld& live, const MarkBooted& op, const Setting& setting) {
  const std::string key = our_machine_key(live.world, op.target, setting);
  if (key.empty()) {
    return no_machine(op.target);
  }
  const std::string disk = live.world.machines.at(key).disk;
  if (live.world.disks.contains(disk)) change_disk(live, disk).was_booted = true;
  change_host(live).disk_images_start = Presence::present;
  return {};
}

Status effect(LiveWorld& live, const SetProtection& op, const Setting& setting) {
  return change_mark(live, op.target, setting, [&](Mark& mark) { mark.is_protected = op.is_protected; });
}

Status effect(LiveWorld& live, const MarkAsleep&, const Setting& setting) { return mark_all(live, setting, true); }
Status effect(LiveWorld& live, const MarkAwake&, const Setting& setting) { return mark_all(live, setting, false); }

Status effect(LiveWorld& live, const MarkBootstrapping& op, const Setting& setting) {
  return raise_mark(live, op.target, setting, BootstrapMark::bootstrapping);
}

Status effect(LiveWorld& live, const MarkBootstrapped& op, const Setting& setting) {
  return raise_mark(live, op.target, setting, BootstrapMark::bootstrapped);
}

}  // namespace tbx::sim
