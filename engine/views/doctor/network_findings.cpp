// Checks whether nodes get addresses and the host can reach them: the switch, its network card, conflicting subnets.
#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/views/doctor/finding_parts.h"
#include "specs/ip.h"

namespace tbx {
namespace {

constexpr std::string_view restart_networks = "Restart-Service hns -Force";

std::string wanted_switch(const Examination& seen) {
  return seen.spec == nullptr ? HypervSpec().switch_name : seen.spec->hyperv.switch_name;
}

const SwitchHealth* present_switch(const HostHealth& host) {
  return host.host_switch && host.host_switch->is_present ? &*host.host_switch : nullptr;
}

/// The host's own network card on the switch. Null if there is none, or if it is unknown.
const CardHealth* card_on_switch(const HostHealth& host) {
  const SwitchHealth* own = present_switch(host);
  if (own == nullptr || !host.cards) return nullptr;
  const auto is_on_it = [&](const CardHealth& card) {
    return std::ranges::find(own->cards, card.id) != own->cards.end();
  };
  const auto found = std::ranges::find_if(*host.cards, is_on_it);
  return found == host.cards->end() ? nullptr : &*found;
}

std::optional<Ipv4Network> network_of_card(const std::string& address) {
  const std::size_t slash = address.find('/');
  const auto own = parse_ipv4_address(address.substr(0, slash));
  if (!own || slash == std::string::npos) return {};
  const auto all = parse_ipv4_network(fmt::format("0.0.0.0{}", address.substr(slash)));
  if (!all) return {};
  return network_of(*own, all->prefix_length);
}

/// The card's networks, except link-local ones (RFC 3927) and loopback.
std::vector<Ipv4Network> networks_of(const CardHealth& card) {
  std::vector<Ipv4Network> networks;
  for (const std::string& address : card.addresses) {
    const auto network = network_of_card(address);
    if (network && !address.starts_with("169.254.") && !address.starts_with("127.")) networks.push_back(*network);
  }
  return networks;
}

/// The name of a connected physical network card; empty if there is none.
std::string physical_card(const HostHealth& host) {
  if (!host.cards) return {};
  const auto leads_out = [](const CardHealth& card) { return card.is_physical && card.status == "Up"; };
  const auto found = std::ranges::find_if(*host.cards, leads_out);
  return found == host.cards->end() ? std::string() : found->name;
}

std::string new_switch_command(const Examination& seen) {
  const std::string card = physical_card(seen.host);
  return fmt::format("New-VMSwitch -Name {} -NetAdapterName {} -AllowManagementOS $true",
                     shell_quoted(wanted_switch(seen)),
                     card.empty() ? "(Get-NetAdapter -Physical)[0].Name" : shell_quoted(card));
}

Found switch_missing(const Examination& seen) {
  const auto& found = seen.host.host_switch;
  if (!found || found->is_present) return {};
  const bool is_server = seen.host.windows && seen.host.windows->is_server;
  Finding finding{.id = "switch",
                  .what = fmt::format("The host has no virtual switch {}.", wanted_switch(seen)),
                  .why =
                      "Nodes get no network without this switch. The command creates the switch, which shares the "
                      "host's network card with the nodes.",
                  .command = new_switch_command(seen),
                  .as_administrator = true};
  if (wanted_switch(seen) == HypervSpec().switch_name && !is_server) {
    finding.why =
        "Nodes get no network without this switch. The command restarts the network service of Windows, which creates "
        "the switch again. If that does not help, restart Windows.";
    finding.command = restart_networks;
  } else if (!found->others.empty()) {
    finding.why += fmt::format(" Or set hyperv.switch to a switch that exists: {}.", fmt::join(found->others, ", "));
  }
  return finding;
}

Found switch_without_host(const Examination& seen) {
  const SwitchHealth* own = present_switch(seen.host);
  if (own == nullptr || !own->cards.empty()) return {};
  constexpr int private_type = 0;
  const std::string name = shell_quoted(own->name);
  return Finding{.id = "switch-card",
                 .what = fmt::format("The host itself is not connected to the switch {}.", own->name),
                 .why = "tbx can't reach the nodes on this switch.",
                 .command = own->type == private_type
                                ? fmt::format("Set-VMSwitch -Name {} -SwitchType Internal", name)
                                : fmt::format("Set-VMSwitch -Name {} -AllowManagementOS $true", name),
                 .as_administrator = true};
}

Found switch_card_off(const Examination& seen) {
  const CardHealth* card = card_on_switch(seen.host);
  if (card == nullptr || card->status.empty() || card->status == "Up") return {};
  if (card->status == "Disabled") {
    return Finding{.id = "switch-card-disabled",
                   .what = fmt::format("The host's network card {} is disabled.", card->name),
                   .why = "tbx reaches the nodes through this card.",
                   .command = fmt::format("Enable-NetAdapter -Name {} -IncludeHidden", shell_quoted(card->name)),
                   .as_administrator = true};
  }
  return Finding{
      .id = "switch-unplugged",
      .what =
          fmt::format("The network card that the switch {} uses is not connected to a network.", wanted_switch(seen)),
      .why =
          "The nodes get no address without a network. Plug in the network cable, or connect to the wireless network.",
      .command = "Start-Process ms-settings:network"};
}

/// Windows' DHCP server for the Default Switch is part of "Internet Connection Sharing". Source: microsoft/WSL#12074.
Found sharing_disabled(const Examination& seen) {
  const ServiceHealth* sharing = service_named(seen.host, "SharedAccess");
  const SwitchHealth* own = present_switch(seen.host);
  const bool is_default = own != nullptr ? own->is_default : wanted_switch(seen) == HypervSpec().switch_name;
  const bool is_server = seen.host.windows && seen.host.windows->is_server;
  if (sharing == nullptr || sharing->start != "Disabled" || !is_default || is_server) return {};
  return Finding{.id = "connection-sharing",
                 .what = "The service Internet Connection Sharing is disabled.",
                 .why = "Without this Windows service, nodes on the Default Switch get no IP address.",
                 .command = fmt::format("Set-Service SharedAccess -StartupType Manual; {}", restart_networks),
                 .as_administrator = true};
}

Found switch_without_address(const Examination& seen) {
  const CardHealth* card = card_on_switch(seen.host);
  if (card == nullptr || card->status != "Up" || !networks_of(*card).empty() || sharing_disabled(seen)) return {};
  const bool is_default = present_switch(seen.host)->is_default;
  return Finding{.id = "switch-address",
                 .what = fmt::format("The host has no address on the switch {}.", wanted_switch(seen)),
                 .why = is_default
                            ? "Without that address, the host can't give the nodes on this switch their addresses."
                            : "No DHCP server answers on this switch, so the nodes get no addresses.",
                 .command = is_default ? std::string(restart_networks)
                                       : fmt::format("ipconfig /renew {}", shell_quoted(card->name)),
                 .as_administrator = is_default};
}

/// The most specific route wins: a VPN's route into the switch's subnet takes over the traffic to the nodes.
Found route_into_switch(const Examination& seen) {
  const CardHealth* card = card_on_switch(seen.host);
  if (card == nullptr) return {};
  constexpr int single_hosts = 31;
  for (const Ipv4Network& own : networks_of(*card)) {
    for (const RouteHealth& route : seen.host.routes) {
      const auto to = parse_ipv4_network(route.destination);
      if (!to || route.card_index == card->index || to->prefix_length >= single_hosts) continue;
      if (to->prefix_length < own.prefix_length || !contains(own, to->first)) continue;
      return Finding{.id = "vpn-route",
                     .what = fmt::format("{} gets the traffic that should go to the nodes: its route to {} is inside "
                                         "{}, the subnet of the switch.",
                                         route.card, route.destination, format_network(own)),
                     .why =
                         "tbx can't reach the nodes while this VPN is connected. The command removes the route until "
                         "the VPN connects again.",
                     .command = fmt::format("Remove-NetRoute -DestinationPrefix {} -InterfaceIndex {} -Confirm:$false",
                                            route.destination, route.card_index),
                     .as_administrator = true};
    }
  }
  return {};
}

struct ClusterNetwork {
  std::string_view key;
  std::string text;
  std::string_view otherwise;  ///< the subnet to suggest instead; companies rarely use it
};

/// The pod and service subnets, with Talos' defaults where the file sets none. nodeSubnet is left out, because tbx
/// chooses one that fits.
std::array<ClusterNetwork, 2> cluster_networks(const NetworkSpec& network) {
  return {
      ClusterNetwork{"podSubnet", network.pod_subnet.empty() ? "10.244.0.0/16" : network.pod_subnet, "100.64.0.0/16"},
      ClusterNetwork{"serviceSubnet", network.service_subnet.empty() ? "10.96.0.0/12" : network.service_subnet,
                     "100.65.0.0/16"}};
}

Found cluster_subnet_taken(const Examination& seen) {
  if (seen.spec == nullptr || !seen.host.cards) return {};
  for (const ClusterNetwork& each : cluster_networks(seen.spec->network)) {
    const auto wanted = parse_ipv4_network(each.text);
    for (const CardHealth& card : *seen.host.cards) {
      for (const Ipv4Network& there : networks_of(card)) {
        if (!wanted || !overlap(*wanted, there)) continue;
        return Finding{.id = "subnet",
                       .level = FindingLevel::warning,
                       .what = fmt::format("The network card {} is in {}, which overlaps with the cluster's {} {}.",
                                           card.name, format_network(there), each.key, each.text),
                       .why =
                           "Pods won't reach computers in that network, perhaps not even the proxy or DNS. The "
                           "cluster's subnet can only be changed before the first apply.",
                       .command = edit_command(seen),
                       .lines = fmt::format("network: {{{}: {}}}", each.key, each.otherwise)};
      }
    }
  }
  return {};
}

}  // namespace

std::span<const Check> network_checks() {
  static constexpr std::array checks{switch_missing,         switch_without_host, switch_card_off,     sharing_disabled,
                                     switch_without_address, route_into_switch,   cluster_subnet_taken};
  return checks;
}

}  // namespace tbx
