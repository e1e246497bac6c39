// The addresses that MetalLB gives to load balancers.
#include <fmt/format.h>

#include "engine/plan/address_pool.h"
#include "engine/stages/planning.h"
#include "specs/ip.h"

namespace tbx {

namespace {

/// Whether this plan gives the host its address on the cluster's own switch, where services are then found.
bool is_host_coming(const Planning& planning) {
  return planning.network.is_for_host && planning.found.host.own_switch.subnet.empty();
}

std::string why_moves(const Planning& planning, const std::string& now) {
  if (!is_host_coming(planning)) {
    return why_address_pool_moves(now, planning.found);
  }
  const auto pool = parse_ipv4_range(now);
  const auto subnet = parse_ipv4_network(planning.network.subnet);
  const bool is_inside = pool && subnet && contains(*subnet, pool->first) && contains(*subnet, pool->last);
  return is_inside ? ""
                   : fmt::format("the address pool {} is outside the node subnet {}", now, planning.network.subnet);
}

/// The new pool, if the nodes already have their addresses; else a description. The step chooses the pool again.
std::string pool_to_be(const Planning& planning, const std::string& now) {
  if (is_host_coming(planning)) {
    return fmt::format("(free addresses of {})", planning.network.subnet);
  }
  std::string range = now.empty() ? "" : choose_address_pool(planning.found, planning.wanted.name);
  if (!range.empty()) {
    return range;
  }
  const std::string& subnet = subnet_of_services(planning.found);
  return subnet.empty() ? "(unused addresses of the switch's subnet)"
                        : fmt::format("({} free addresses of {})", address_pool_size(planning.found), subnet);
}

}  // namespace

Step plan_address_pool(const Planning& planning, const AddonSteps& addons) {
  const AddonSpec* server = addon_where(planning, &AddonSpec::is_load_balancer);
  bool has_switch = planning.found.host.switch_presence == Presence::present;
  if (server == nullptr || addons.installed.empty() || !has_switch) {
    return {};
  }
  const std::string& asked = planning.wanted.metallb_pool;
  const std::string& now = planning.found.kubernetes.address_pool;
  std::string reason = "there is no address pool";
  if (!now.empty() && asked.empty()) {
    reason = why_moves(planning, now);
  } else if (!now.empty()) {
    reason = now == asked ? "" : fmt::format("the address pool is {} instead of {}", now, asked);
  }
  if (reason.empty()) {
    return {};
  }
  if (std::string taken = why_address_pool_is_taken(asked, planning.found); !taken.empty()) {
    return planning.builder.refuse(
        ApplyAddressPool{server->name, asked},
        {"address-taken", taken + ": set the addon's pool to other addresses, or remove the pool key"});
  }
  std::string to = asked.empty() ? pool_to_be(planning, now) : asked;
  const Step pool =
      planning.builder.add({ApplyAddressPool{server->name, asked},
                            std::move(reason),
                            now.empty() ? Impact::none : Impact::in_place,
                            {{"pool", now.empty() ? Value(Existence::absent) : Value(now), to, ChangeKind::address}}},
                           {step_of(addons.ready, server->name), planning.own_switch});
  for (const AddonSpec& addon : planning.wanted.addons) {
    if (addon.needs_load_balancer) {
      planning.builder.order(pool, step_of(addons.ready, addon.name));
    }
  }
  return pool;
}

}  // namespace tbx
