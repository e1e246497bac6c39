#include "engine/plan/address_pool.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "specs/base/sha256.h"
#include "specs/ip.h"

namespace tbx {

namespace {

std::vector<Ipv4Address> held_by_machines(const Observed& found) {
  std::vector<Ipv4Address> held;
  auto hold = [&](const std::string& text) {
    if (auto address = parse_ipv4_address(text)) {
      held.push_back(*address);
    }
  };
  hold(found.host.switch_gateway);
  for (const Machine& machine : found.host.machines) {
    hold(machine.dhcp_address);
    if (!machine.mark.own_mac.empty()) {
      hold(machine.mark.node_address);
    }
  }
  return held;
}

/// Adds the addresses that the host knows for the VMs of other clusters, so also those of their load balancers.
void hold_those_of_other_clusters(const Observed& found, std::string_view cluster, std::vector<Ipv4Address>& held) {
  for (const Machine& machine : found.host.machines) {
    for (const std::string& text : machine.addresses) {
      auto address = machine.mark.cluster == cluster ? std::nullopt : parse_ipv4_address(text);
      if (address) {
        held.push_back(*address);
      }
    }
  }
}

/// How many ranges from the end of the subnet the search skips. The first cluster of a host gets the last range.
std::uint32_t runs_to_skip(const Observed& found, std::string_view cluster, std::uint32_t runs) {
  const auto is_of_another = [&](const Machine& machine) {
    return !machine.mark.cluster.empty() && machine.mark.cluster != cluster;
  };
  const bool is_alone_there = &subnet_of_services(found) == &found.host.own_switch.subnet;
  if (is_alone_there || runs < 2 || std::ranges::none_of(found.host.machines, is_of_another)) {
    return 0;
  }
  constexpr std::size_t digits = 8;
  constexpr int hexadecimal = 16;
  const std::string digest = sha256_hex(cluster).substr(0, digits);
  return 1 + static_cast<std::uint32_t>(std::stoul(digest, nullptr, hexadecimal) % (runs - 1));
}

/// Searches towards the beginning of the subnet, then again from its end; empty: no range is free.
std::string free_run(const Ipv4Range& whole, std::uint32_t size, const std::vector<Ipv4Address>& held,
                     const Observed& found, std::string_view cluster) {
  const std::uint32_t last_host = whole.last.value - 1;
  const std::uint32_t runs = last_host < whole.first.value + size ? 0 : (last_host - whole.first.value) / size;
  const std::uint32_t skipped = runs_to_skip(found, cluster, runs);
  for (std::uint32_t i = 0; i < runs; ++i) {
    const std::uint32_t last = last_host - (skipped + i) % runs * size;
    const Ipv4Range range{Ipv4Address{last - size + 1}, Ipv4Address{last}};
    if (std::ranges::none_of(held, [&](Ipv4Address address) { return contains(range, address); })) {
      return format_range(range);
    }
  }
  return {};
}

}  // namespace

const std::string& subnet_of_services(const Observed& found) {
  const OwnSwitch& own = found.host.own_switch;
  const bool any_is_outside = std::ranges::any_of(found.host.machines, [&](const Machine& machine) {
    return machine.mark.cluster == own.cluster && machine.mark.cluster_id == own.cluster_id &&
           !machine.mark.bios_guid.empty() && !is_on_own_switch(machine);
  });
  return own.subnet.empty() || any_is_outside ? found.host.switch_subnet : own.subnet;
}

int address_pool_size(const Observed& found) {
  auto subnet = parse_ipv4_network(subnet_of_services(found));
  return subnet ? static_cast<int>(size_of_address_pool(*subnet)) : 0;
}

std::string choose_address_pool(const Observed& found, std::string_view cluster) {
  auto subnet = parse_ipv4_network(subnet_of_services(found));
  if (!subnet) {
    return {};
  }
  std::vector<Ipv4Address> held = held_by_machines(found);
  for (const std::string& neighbour : found.host.neighbours) {
    if (auto address = parse_ipv4_address(neighbour)) {
      held.push_back(*address);
    }
  }
  hold_those_of_other_clusters(found, cluster, held);
  std::string range;
  for (int size = address_pool_size(found); size > 0 && range.empty(); size /= 2) {
    range = free_run(range_of(*subnet), static_cast<std::uint32_t>(size), held, found, cluster);
  }
  return range;
}

std::string why_address_pool_is_taken(const std::string& range, const Observed& found) {
  const auto pool = parse_ipv4_range(range);
  for (Ipv4Address address : held_by_machines(found)) {
    if (pool && contains(*pool, address)) {
      return fmt::format("the address {} of the address pool {} is already in use", format_address(address), range);
    }
  }
  return {};
}

std::string why_address_pool_moves(const std::string& range, const Observed& found) {
  auto pool = parse_ipv4_range(range);
  auto subnet = parse_ipv4_network(subnet_of_services(found));
  if (!subnet) {
    return {};
  }
  if (!pool) {
    return fmt::format("the address pool {} is not a single range of addresses, written FIRST-LAST", range);
  }
  if (!contains(*subnet, pool->first) || !contains(*subnet, pool->last)) {
    return fmt::format("the address pool {} is outside the switch's subnet {}", range, subnet_of_services(found));
  }
  return why_address_pool_is_taken(range, found);
}

}  // namespace tbx
