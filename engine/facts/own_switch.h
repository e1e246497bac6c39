// How the host finds the nodes of a cluster that has a switch of its own.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "engine/facts/ownership.h"
#include "specs/ip.h"

namespace tbx {

inline std::string own_switch_name(std::string_view cluster) { return "tbx-" + std::string(cluster); }

/// Whether the switch's notes name this cluster, like is_ours() for a Mark. False if the switch does not exist.
inline bool is_ours(const OwnSwitch& own, const ClusterSpec& wanted, const CredentialState& credentials) {
  Mark mark;
  mark.cluster = own.cluster;
  mark.cluster_id = own.cluster_id;
  return is_ours(mark, wanted, credentials);
}

/// Whether the VM's node address is on the cluster's own switch. `AnyMachine` is a Machine or a simulated VM.
template <class AnyMachine>
bool is_on_own_switch(const AnyMachine& machine) {
  return !machine.mark.own_mac.empty() && !machine.has_own_card_outside;
}

/// The switches that carry a cluster's node addresses. Nodes on different switches can't reach one another.
struct NodeSides {
  bool any_on_own_switch = false;
  bool any_outside = false;  ///< a node is on the switch that hyperv.switch names
  bool are_apart() const { return any_on_own_switch && any_outside; }
};

/// Finds the switches of the cluster's VMs. Half-made VMs don't count.
inline NodeSides sides_of(const Ownership& ours) {
  NodeSides sides;
  for (const Machine& machine : ours.found().host.machines) {
    if (machine.mark.bios_guid.empty() || !ours.is_ours(machine)) continue;
    (is_on_own_switch(machine) ? sides.any_on_own_switch : sides.any_outside) = true;
  }
  return sides;
}

/// The second address of the node subnet, where the leading control plane serves the API. Empty for an invalid subnet.
inline std::string virtual_address(std::string_view node_subnet) {
  const auto subnet = parse_ipv4_network(node_subnet);
  const auto address = subnet ? nth_address(*subnet, 2) : std::nullopt;
  return address ? format_address(*address) : "";
}

/// How many addresses MetalLB gets of a subnet: twenty, or a quarter of a small one.
inline std::uint32_t size_of_address_pool(const Ipv4Network& subnet) {
  constexpr std::uint64_t most = 20;
  return static_cast<std::uint32_t>(std::clamp<std::uint64_t>(address_count(range_of(subnet)) / 4, 1, most));
}

/// Whether the host has an address in the machine's node subnet, so that it reaches the node address.
inline bool is_beside(const HostState& host, const Machine& machine) {
  const auto subnet = parse_ipv4_network(host.own_switch.subnet);
  const auto address = parse_ipv4_address(machine.mark.node_address);
  return is_on_own_switch(machine) && subnet && address && contains(*subnet, *address);
}

/// The address for the talosconfig: the node address if the host reaches it, else the DHCP address. Empty if unknown.
inline const std::string& lasting_address(const HostState& host, const Machine& machine) {
  return is_beside(host, machine) ? machine.mark.node_address : machine.dhcp_address;
}

/// The address for the kubeconfig: the virtual address if the host reaches it, else this control plane's DHCP address.
inline std::string api_address_for_good(const HostState& host, const Machine& machine) {
  return is_beside(host, machine) ? virtual_address(machine.mark.node_subnet) : machine.dhcp_address;
}

}  // namespace tbx
