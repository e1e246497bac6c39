// Simulates the addresses that the host's DHCP leases, and how they change when its subnet moves.
#include <cstdint>
#include <string_view>
#include <unordered_set>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "providers/sim/world/rules.h"
#include "providers/sim/world/state.h"
#include "specs/ip.h"

namespace tbx::sim {

namespace {

std::unordered_set<std::string_view> taken_addresses(const World& world) {
  std::unordered_set<std::string_view> taken(world.host.neighbours.begin(), world.host.neighbours.end());
  taken.insert(world.host.gateway);
  for (const auto& [key, machine] : world.machines) {
    taken.insert(machine.guest.address);
  }
  return taken;
}

}  // namespace

std::string address_for_host(const World& world, const SimMachine& machine) {
  const SimDisk* disk = disk_in(world, machine);
  const auto own = world.host.own_switches.find(own_switch_name(machine.mark.cluster));
  const bool has_config = disk != nullptr && !disk->installed.version.empty();
  const bool is_found_there = is_on_own_switch(machine) && has_config && own != world.host.own_switches.end() &&
                              !own->second.subnet.empty() && !machine.guest.address.empty();
  return is_found_there ? machine.mark.node_address : machine.guest.address;
}

std::string lease_address(LiveWorld& live, const SimMachine& machine) {
  if (machine.switch_name.empty()) {
    return {};
  }
  auto subnet = parse_ipv4_network(live.world.host.subnet);
  auto own = parse_ipv4_address(machine.guest.address);
  if (!subnet || (own && contains(*subnet, *own))) {
    return machine.guest.address;
  }
  // Leases come from the lower half, so that a pool at the end of the subnet stays free.
  const std::uint64_t lower_half = address_count(range_of(*subnet)) / 2;
  auto room = static_cast<double>(lower_half);
  auto taken = taken_addresses(live.world);
  // Draws addresses until one is free. After 20 draws per address, the subnet counts as full.
  for (auto left = static_cast<std::uint64_t>(20 * room); left > 0; --left) {
    auto offset = 10 + static_cast<std::uint32_t>(draw(live) * (room - 10));
    std::string address = format_address(nth_address(*subnet, offset).value_or(subnet->first));
    if (!taken.contains(address)) {
      return address;
    }
  }
  return {};
}

void connect(LiveWorld& live, const std::string& key, const std::string& switch_name) {
  SimMachine& machine = change_machine(live, key);
  machine.switch_name = switch_name;
  machine.guest.address = machine.power == Power::running ? lease_address(live, machine) : "";
  settle_machine(live, key);
}

void move_subnet(LiveWorld& live) {
  auto third = 16 + 16 * static_cast<int>(draw(live) * 14);
  std::string prefix = fmt::format("172.{}.{}", 20 + static_cast<int>(draw(live) * 8), third);
  if (live.world.host.subnet == prefix + ".0/20") {
    prefix = fmt::format("172.29.{}", third);
  }
  move_to_subnet(live, *parse_ipv4_network(prefix + ".0/20"));
}

void move_to_subnet(LiveWorld& live, const Ipv4Network& subnet) {
  SwitchedHost& host = change_host(live);
  host.subnet = format_network(subnet);
  host.gateway = format_address(*nth_address(subnet, 1));
  host.neighbours.clear();
  std::vector<std::string> keys;
  for (const auto& [key, machine] : live.world.machines) {
    keys.push_back(key);
  }
  for (const std::string& key : keys) {
    SimMachine& machine = change_machine(live, key);
    bool had = machine.power == Power::running && !machine.guest.address.empty();
    machine.guest.address.clear();
    machine.guest.address = had ? lease_address(live, machine) : "";
  }
  for (const std::string& key : keys) {
    settle_machine(live, key);
  }
}

}  // namespace tbx::sim
