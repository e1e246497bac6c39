// Simulates a cluster's own switch, the host's address on it, and moving nodes to that switch or back.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "providers/sim/systems/perform.h"
#include "providers/sim/world/rules.h"
#include "providers/sim/world/state.h"

namespace tbx::sim {

Status effect(LiveWorld& live, const CreateSwitch& op, const Setting& setting) {
  change_host(live).own_switches.try_emplace(op.switch_name, SimSwitch{op.target, known_cluster_id(setting), ""});
  return {};
}

Status effect(LiveWorld& live, const SetHostAddress& op, const Setting&) {
  if (live.world.host.lacks_administrator) {
    return failure(ErrorKind::rejected, "access is denied", "New-NetIPAddress : Access is denied.");
  }
  if (!live.world.host.own_switches.contains(op.switch_name)) {
    return failure(ErrorKind::rejected, fmt::format("the host has no switch \"{}\"", op.switch_name));
  }
  const auto address = parse_ipv4_address(op.address);
  change_host(live).own_switches.at(op.switch_name).subnet =
      address ? format_network(network_of(*address, op.prefix_length)) : "";
  return {};
}

Status effect(LiveWorld& live, const DeleteSwitch& op, const Setting&) {
  const bool is_in_use = std::ranges::any_of(live.world.machines, [&](const auto& entry) {
    return entry.second.mark.cluster == op.target && is_on_own_switch(entry.second);
  });
  if (is_in_use) {
    return failure(ErrorKind::busy, fmt::format("VMs are still connected to the switch {}", op.switch_name));
  }
  change_host(live).own_switches.erase(op.switch_name);
  return {};
}

/// Hyper-V takes new cards while a VM runs or is off, and not while its state is saved.
Status effect(LiveWorld& live, const AddNetworkCard& op, const Setting& setting) {
  const std::string key = our_machine_key(live.world, op.target, setting);
  if (key.empty() || live.world.machines.at(key).id != op.machine_id) {
    return no_machine(op.target);
  }
  const Power power = live.world.machines.at(key).power;
  if (power != Power::running && power != Power::off) {
    return failure(
        ErrorKind::rejected,
        fmt::format("{} can't get a network card while it is in the saved state: start the VM first", op.target));
  }
  SimMachine& machine = change_machine(live, key);
  if (!machine.mark.own_mac.empty()) {
    return {};
  }
  machine.mark.own_mac = machine.mark.mac;
  machine.mark.mac = machine.mac = op.mac;
  machine.has_own_card_outside = true;
  if (live.world.disks.contains(machine.disk)) {
    change_disk(live, machine.disk).mark = machine.mark;
  }
  return {};
}

Status effect(LiveWorld& live, const ConnectNodes& op, const Setting& setting) {
  if (op.is_own && !live.world.host.own_switches.contains(op.switch_name)) {
    return failure(ErrorKind::rejected, fmt::format("the host has no switch \"{}\"", op.switch_name));
  }
  std::vector<std::string> keys;
  for (const auto& [key, machine] : live.world.machines) {
    const bool is_ours = machine.mark.cluster == op.target && machine.mark.cluster_id == known_cluster_id(setting);
    if (is_ours && !machine.mark.own_mac.empty() && is_on_own_switch(machine) != op.is_own) keys.push_back(key);
  }
  for (const std::string& key : keys) {
    SimMachine& machine = change_machine(live, key);
    machine.has_own_card_outside = !op.is_own;
    // The card that stays on the host's switch has a lease of its own.
    if (op.is_own && !machine.guest.address.empty()) {
      machine.guest.address.clear();
      machine.guest.address = lease_address(live, machine);
    }
  }
  for (const std::string& key : keys) {
    settle_machine(live, key);
  }
  settle_all_nodes(live, op.target);
  settle_cluster(live, op.target);
  return {};
}

}  // namespace tbx::sim
