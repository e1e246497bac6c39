#include "providers/support/network/node_address.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <ranges>

#include <nlohmann/json.hpp>

#include "engine/facts/own_switch.h"
#include "providers/support/network/tcp_probe.h"
#include "specs/base/json_place.h"
#include "specs/ip.h"

namespace tbx {

namespace {

using nlohmann::json;

/// Of the control planes, as patches of the file name them: Talos answers there too, on whichever leads.
void collect_virtual_addresses(const json& config, std::set<std::string>& addresses) {
  if (text_at(config, {"kind"}) == "Layer2VIPConfig") addresses.insert(text_at(config, {"name"}));
  if (config.is_object()) addresses.insert(text_at(config, {"vip", "ip"}));
  for (const json& part : config) {
    if (part.is_structured()) collect_virtual_addresses(part, addresses);
  }
}

std::set<std::string> virtual_addresses(const ClusterSpec& spec) {
  std::set<std::string> addresses;
  for (const NodeSpec& node : spec.nodes) {
    for (const std::string& patch : node.patches) {
      collect_virtual_addresses(json::parse(patch, nullptr, false), addresses);
    }
  }
  return addresses;
}

/// The addresses that MetalLB gives away.
class ServiceAddresses {
 public:
  ServiceAddresses(const ClusterSpec& spec, const KubernetesState& kubernetes) {
    for (const std::string& range : {spec.metallb_pool, kubernetes.address_pool, kubernetes.ingress_address}) {
      if (const auto parsed = parse_ipv4_range(range)) ranges_.push_back(*parsed);
    }
  }
  bool contain(const std::string& text) const {
    const auto address = parse_ipv4_address(text);
    return address && std::ranges::any_of(ranges_, [&](const Ipv4Range& range) { return contains(range, *address); });
  }

 private:
  std::vector<Ipv4Range> ranges_;
};

/// A VM with several addresses, or with none but services'.
struct Doubt {
  Machine* machine = nullptr;
  std::vector<std::string> addresses;  ///< in the order of trust, those of services last
};

/// Asks at the first `count` addresses of each VM. Whose Talos answers is in doubt no more.
void ask(std::vector<Doubt>& doubts, std::ptrdiff_t count, const WhereTalosAnswers& where,
         const std::stop_token& stop) {
  std::vector<std::string> asked;
  for (const Doubt& doubt : doubts) {
    std::ranges::copy(doubt.addresses | std::views::take(count), std::back_inserter(asked));
  }
  if (asked.empty()) return;
  const std::set<std::string> answering = where(asked, stop);
  std::erase_if(doubts, [&](const Doubt& doubt) {
    const auto own = std::ranges::find_if(doubt.addresses, [&](const auto& each) { return answering.contains(each); });
    if (own != doubt.addresses.end()) doubt.machine->dhcp_address = *own;
    return own != doubt.addresses.end();
  });
}

/// Those that Talos serves at their node address, on the cluster's own switch. A new one has only the address from
/// DHCP.
void find_on_own_switch(HostState& host, const ClusterSpec& spec, const WhereTalosAnswers& where,
                        const std::stop_token& stop) {
  std::vector<std::string> asked;
  for (const Machine& machine : host.machines) {
    const bool may_answer = machine.power == Power::running && machine.mark.cluster == spec.name;
    if (may_answer && is_beside(host, machine)) asked.push_back(machine.mark.node_address);
  }
  if (asked.empty()) return;
  const std::set<std::string> answering = where(asked, stop);
  for (Machine& machine : host.machines) {
    const bool is_it = machine.mark.cluster == spec.name && answering.contains(machine.mark.node_address);
    if (is_it) machine.dhcp_address = machine.mark.node_address;
  }
}

}  // namespace

std::set<std::string> where_talos_answers(const std::vector<std::string>& addresses, const std::stop_token& stop) {
  constexpr double seconds = 1;
  std::set<std::string> answering;
  for (const auto& [address, answer] : probe_ports(addresses, talos_port, seconds, stop)) {
    if (answer == PortAnswer::open) answering.insert(address);
  }
  return answering;
}

void choose_node_addresses(const ClusterSpec& spec, const Observed& found, const WhereTalosAnswers& where,
                           HostState& host, const std::stop_token& stop) {
  const std::set<std::string> virtual_ones = virtual_addresses(spec);
  const ServiceAddresses services(spec, found.kubernetes);
  std::vector<Doubt> doubts;
  for (Machine& machine : host.machines) {
    std::vector<std::string> addresses = machine.addresses;
    if (machine.mark.cluster.empty() || machine.mark.cluster != spec.name) {
      machine.dhcp_address = addresses.empty() ? "" : addresses.front();
      std::erase(host.neighbours, machine.dhcp_address);
      continue;
    }
    std::erase_if(host.neighbours, [&](const auto& each) { return std::ranges::count(addresses, each) != 0; });
    std::erase_if(addresses, [&](const auto& each) { return virtual_ones.contains(each); });
    const auto of_services =
        std::ranges::stable_partition(addresses, [&](const auto& each) { return !services.contain(each); });
    const std::size_t own_count = addresses.size() - of_services.size();
    machine.dhcp_address = own_count == 0 ? "" : addresses.front();
    if (own_count != 1) doubts.push_back({&machine, std::move(addresses)});
  }
  // Mostly the first one answers at once; then nobody waits for those that never do.
  ask(doubts, 1, where, stop);
  ask(doubts, std::numeric_limits<std::ptrdiff_t>::max(), where, stop);
  find_on_own_switch(host, spec, where, stop);
}

}  // namespace tbx
