#include "engine/rules/node_network.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "specs/base/sha256.h"
#include "specs/ip.h"

namespace tbx {

namespace {

constexpr std::size_t most_nodes_of_a_small_subnet = 200;
constexpr std::uint32_t first_control_plane = 11;
constexpr std::uint32_t first_worker = 51;

/// Another cluster of the host whose node subnet overlaps `subnet`; empty: there is none.
std::string overlapping_cluster(const Ownership& ours, const std::string& subnet) {
  const auto wanted = parse_ipv4_network(subnet);
  const auto is_in_the_way = [&](const Mark& mark) {
    const auto other = parse_ipv4_network(mark.node_subnet);
    return wanted && other && overlap(*wanted, *other);
  };
  for (const Machine& machine : ours.found().host.machines) {
    if (!ours.is_ours(machine) && is_in_the_way(machine.mark)) {
      return machine.mark.cluster;
    }
  }
  return {};
}

/// A subnet that follows from a digest of the cluster's name, or the next one that no other cluster of the host uses.
std::string subnet_by_name(const Ownership& ours) {
  constexpr int subnets = 256;
  const ClusterSpec& wanted = ours.wanted();
  if (wanted.nodes.size() > most_nodes_of_a_small_subnet) {
    return "10.77.0.0/16";
  }
  const int first = std::stoi(sha256_hex(wanted.name).substr(0, 2), nullptr, 16);
  for (int i = 0; i < subnets; ++i) {
    std::string subnet = fmt::format("10.77.{}.0/24", (first + i) % subnets);
    if (overlapping_cluster(ours, subnet).empty()) {
      return subnet;
    }
  }
  return fmt::format("10.77.{}.0/24", first);
}

/// A cluster keeps its subnets for life, so they are checked before anything is made.
void check_a_new_cluster(const Ownership& ours, const std::string& node_subnet, std::vector<Refusal>& refusals) {
  const ClusterSpec& wanted = ours.wanted();
  if (const std::string other = overlapping_cluster(ours, node_subnet); !other.empty()) {
    refusals.push_back({"address-taken", fmt::format("the node subnet {} overlaps that of the cluster {} on this host: "
                                                     "choose another with network.nodeSubnet",
                                                     node_subnet, other)});
  }
  const auto of_switch = parse_ipv4_network(ours.found().host.switch_subnet);
  const auto check = [&](const std::string& subnet, const char* key) {
    const auto network = parse_ipv4_network(subnet);
    if (network && of_switch && overlap(*network, *of_switch)) {
      refusals.push_back({"address-taken", fmt::format("network.{} {} overlaps the switch's DHCP subnet {}: choose "
                                                       "another, or leave it out",
                                                       key, subnet, ours.found().host.switch_subnet)});
    }
  };
  check(wanted.network.pod_subnet, "podSubnet");
  check(wanted.network.service_subnet, "serviceSubnet");
}

template <class Visit>
void visit_our_marks(const Ownership& ours, const Visit& visit) {
  for (const Machine& machine : ours.found().host.machines) {
    if (ours.is_ours(machine)) {
      visit(machine.mark);
    }
  }
  for (const Disk& disk : ours.found().host.disks) {
    if (ours.is_ours(disk)) {
      visit(disk.mark);
    }
  }
}

/// An existing cluster keeps the subnet in its marks. A new one takes the file's, or one chosen by its name.
std::string decide_subnet(const Ownership& ours, std::vector<Refusal>& refusals) {
  const ClusterSpec& wanted = ours.wanted();
  const std::string& asked = wanted.network.node_subnet;
  bool marked = false;
  std::string of_marks;
  visit_our_marks(ours, [&](const Mark& mark) {
    of_marks = marked ? of_marks : mark.node_subnet;
    marked = true;
  });
  if (!marked) {
    std::string chosen = asked == "none" ? "" : asked.empty() ? subnet_by_name(ours) : asked;
    check_a_new_cluster(ours, chosen, refusals);
    return chosen;
  }
  std::string as_asked = asked == "none" ? "" : asked;
  if (!asked.empty() && as_asked != of_marks) {
    std::string lives = of_marks.empty() ? "none" : of_marks;
    refusals.push_back({"node-subnet", fmt::format("the cluster was created with nodeSubnet {}, and its nodes keep "
                                                   "their addresses for life: set network.nodeSubnet back to {}, or "
                                                   "leave it out",
                                                   lives, lives)});
  }
  return of_marks;
}

/// A living cluster's nodes are where they are. Whether they move is another question: see switch_move.h.
bool decide_own_switch(const Ownership& ours) {
  const NodeSides sides = sides_of(ours);
  return sides.any_on_own_switch || (!sides.any_outside && ours.wanted().network.has_own_switch);
}

/// On a switch of the cluster's own, a node that had one card keeps its address on that one, and gets another for DHCP.
NodeAddress address_in(const Ownership& ours, const Mark& mark, bool has_own_switch) {
  if (!has_own_switch || mark.mac.empty() || !mark.own_mac.empty()) {
    return {mark.node_address, mark.mac, mark.own_mac, mark.host_name};
  }
  return {mark.node_address, mac_of_second_card(ours.wanted().name, mark), mark.mac, mark.host_name};
}

void check_overlaps(const ClusterSpec& wanted, const Observed& found, const Ipv4Network& subnet,
                    std::vector<Refusal>& refusals) {
  auto check = [&](const std::string& other, const char* what) {
    auto network = parse_ipv4_network(other);
    if (network && overlap(subnet, *network)) {
      refusals.push_back({"address-taken", fmt::format("the node subnet {} overlaps {} {}: choose another with "
                                                       "network.nodeSubnet",
                                                       format_network(subnet), what, other)});
    }
  };
  check(found.host.switch_subnet, "the switch's DHCP subnet");
  check(wanted.network.pod_subnet.empty() ? "10.244.0.0/16" : wanted.network.pod_subnet, "the pod subnet");
  check(wanted.network.service_subnet.empty() ? "10.96.0.0/12" : wanted.network.service_subnet, "the service subnet");
}

std::set<Ipv4Address> addresses_in_use(const Ownership& ours) {
  const Observed& found = ours.found();
  std::set<Ipv4Address> taken;
  auto take = [&](const std::string& text) {
    if (auto address = parse_ipv4_address(text)) {
      taken.insert(*address);
    }
  };
  visit_our_marks(ours, [&](const Mark& mark) { take(mark.node_address); });
  for (const KubernetesNode& node : found.kubernetes.nodes) {
    take(node.internal_address);
  }
  for (const EtcdMember& member : found.etcd.members) {
    take(member.peer_address);
  }
  return taken;
}

/// On the cluster's own switch, MetalLB gives services a part of the node subnet.
std::vector<Ipv4Range> ranges_of_services(const Ownership& ours, const NodeNetwork& network) {
  std::vector<Ipv4Range> ranges;
  if (!network.has_own_switch) return ranges;
  for (const std::string& pool : {ours.wanted().metallb_pool, ours.found().kubernetes.address_pool}) {
    if (const auto range = parse_ipv4_range(pool)) ranges.push_back(*range);
  }
  return ranges;
}

/// Hands out the lowest free addresses of one kind, upwards.
class AddressRow {
 public:
  AddressRow(const Ipv4Network& subnet, std::uint32_t first, std::uint32_t end, const std::vector<Ipv4Range>& services)
      : subnet_(subnet), next_(first), end_(end), services_(services) {}

  std::string take(std::set<Ipv4Address>& taken) {
    for (; next_ < end_; ++next_) {
      auto address = nth_address(subnet_, next_);
      const auto is_a_services = [&](const Ipv4Range& range) { return contains(range, *address); };
      if (address && std::ranges::none_of(services_, is_a_services) && taken.insert(*address).second) {
        ++next_;
        return format_address(*address);
      }
    }
    return {};
  }

 private:
  Ipv4Network subnet_;
  std::uint32_t next_;
  std::uint32_t end_;
  const std::vector<Ipv4Range>& services_;
};

/// An address that the host has lost is given to it again, and nothing follows the loss.
void reach_from_host(const Observed& found, const Ipv4Network& subnet, NodeNetwork& network) {
  network.host_address = format_address(nth_address(subnet, 1).value_or(Ipv4Address{}));
  const auto there = parse_ipv4_network(found.host.own_switch.subnet);
  network.is_for_host = (there && *there == subnet) || found.host.administrator != Presence::absent ||
                        found.credentials.kubeconfig_server == fmt::format("https://{}:6443", network.vip);
}

void hand_out(const Ownership& ours, const Ipv4Network& subnet, NodeNetwork& network) {
  std::set<Ipv4Address> taken = addresses_in_use(ours);
  auto size = static_cast<std::uint32_t>(address_count(range_of(subnet)));
  const std::vector<Ipv4Range> services = ranges_of_services(ours, network);
  const std::uint32_t end = size - 1 - (network.has_own_switch ? size_of_address_pool(subnet) : 0);
  AddressRow control_planes(subnet, first_control_plane, std::min(first_worker, end), services);
  AddressRow workers(subnet, first_worker, end, services);
  for (const NodeSpec& node : ours.wanted().nodes) {
    NodeAddress& entry = network.nodes[node.name];
    if (!entry.address.empty()) {
      continue;
    }
    entry.address = node.role == Role::control_plane ? control_planes.take(taken) : workers.take(taken);
    if (entry.address.empty()) {
      network.refusals.push_back(
          {"addresses-exhausted", fmt::format("the node subnet {} has no free address left for {}: use fewer nodes. A "
                                              "larger network.nodeSubnet can only be chosen when a cluster is created",
                                              network.subnet, node.name)});
    }
  }
}

}  // namespace

bool has_address_of_others(const std::string& node_subnet, const std::string& address) {
  const auto subnet = parse_ipv4_network(node_subnet);
  const auto parsed = parse_ipv4_address(address);
  return subnet && parsed && !contains(*subnet, *parsed);
}

std::string static_mac(const std::string& cluster, const std::string& node) {
  std::string hash = sha256_hex(cluster + "/" + node);
  return fmt::format("02:{}:{}:{}:{}:{}", hash.substr(0, 2), hash.substr(2, 2), hash.substr(4, 2), hash.substr(6, 2),
                     hash.substr(8, 2));
}

std::string mac_of_second_card(const std::string& cluster, const Mark& mark) {
  std::string mac = static_mac(cluster, mark.node + "/own");
  return mac == mark.mac ? static_mac(cluster, mark.node) : mac;
}

std::string host_name_of(const NodeNetwork& network, const std::string& node) {
  const auto place = network.nodes.find(node);
  return place == network.nodes.end() || place->second.host_name.empty() ? node : place->second.host_name;
}

NodeNetwork lay_out_node_network(const ClusterSpec& wanted, const Observed& found) {
  return lay_out_node_network(Ownership(wanted, found));
}

NodeNetwork lay_out_node_network(const Ownership& ours) {
  const ClusterSpec& wanted = ours.wanted();
  NodeNetwork network;
  network.subnet = decide_subnet(ours, network.refusals);
  network.has_own_switch = !network.subnet.empty() && decide_own_switch(ours);
  std::map<std::string, NodeAddress> marked;
  visit_our_marks(
      ours, [&](const Mark& mark) { marked.try_emplace(mark.node, address_in(ours, mark, network.has_own_switch)); });
  for (const NodeSpec& node : wanted.nodes) {
    auto place = marked.find(node.name);
    network.nodes[node.name] =
        place != marked.end() ? place->second
                              : NodeAddress{"", static_mac(wanted.name, node.name),
                                            network.has_own_switch ? static_mac(wanted.name, node.name + "/own") : ""};
  }
  if (auto subnet = parse_ipv4_network(network.subnet)) {
    network.prefix_length = subnet->prefix_length;
    network.vip = virtual_address(network.subnet);
    if (network.has_own_switch) reach_from_host(ours.found(), *subnet, network);
    check_overlaps(wanted, ours.found(), *subnet, network.refusals);
    hand_out(ours, *subnet, network);
  }
  return network;
}

}  // namespace tbx
