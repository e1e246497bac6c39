// Access to dashboards: routes, the hosts file, and the waits until each dashboard answers.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/stages/planning.h"
#include "specs/base/find_sorted.h"

namespace tbx {

namespace {

std::string service_text(const std::string& name_space, const std::string& service, int port) {
  return fmt::format("{}/{}:{}", name_space, service, port);
}

Step plan_route(const Planning& planning, const AddonSteps& addons, const RouteSpec& route, Step ingress) {
  if (route.served_by_ingress_itself) {
    return {};
  }
  const RouteState* place = find_sorted(planning.found.kubernetes.routes, &RouteState::host, route.host);
  bool is_there = place != nullptr;
  if (is_there && place->service_namespace == route.service_namespace && place->service == route.service &&
      place->port == route.port) {
    return {};
  }
  std::string wanted = service_text(route.service_namespace, route.service, route.port);
  return planning.builder.add({ApplyRoute{route.host, route.service_namespace, route.service, route.port},
                               is_there ? fmt::format("route {} points to another service", route.host)
                                        : fmt::format("route {} does not exist", route.host),
                               is_there ? Impact::in_place : Impact::none,
                               {{"route",
                                 is_there ? Value(service_text(place->service_namespace, place->service, place->port))
                                          : Value(Existence::absent),
                                 wanted}}},
                              {ingress, step_of(addons.installed, route.addon)});
}

void delete_unwanted_routes(const Planning& planning, const AddonSteps& addons) {
  for (const RouteState& route : planning.found.kubernetes.routes) {
    const RouteSpec* spec = find_sorted(planning.wanted.routes, &RouteSpec::host, route.host);
    bool is_wanted = spec != nullptr && !spec->served_by_ingress_itself;
    if (route.ours && !is_wanted) {
      Step deleted = planning.builder.add(
          {DeleteRoute{route.host},
           fmt::format("route {} is not in the file", route.host),
           Impact::in_place,
           {{"route", service_text(route.service_namespace, route.service, route.port), Existence::absent}}});
      for (const auto& [name, uninstalled] : addons.uninstalled) {
        planning.builder.order(deleted, uninstalled);
      }
    }
  }
}

/// The field name of a change to a host's line in the hosts file.
std::string hosts_field(const std::string& host) { return "hosts." + host; }

/// The changes to the hosts file. `address` is empty while the ingress' address is not known yet: then existing lines
/// change only if the address pool does.
std::vector<Change> hosts_changes(const Planning& planning, Step address_pool, const std::string& address) {
  std::vector<Change> changes;
  std::set<std::string> wanted;
  std::string to = address.empty() ? "(the ingress' address)" : address;
  for (const RouteSpec& route : planning.wanted.routes) {
    wanted.insert(route.host);
    const HostsEntry* place = find_sorted(planning.found.access.hosts, &HostsEntry::host, route.host);
    bool is_there = place != nullptr;
    bool may_stay = is_there && address.empty() && !address_pool.exists();
    if (!may_stay && (!is_there || place->address != address)) {
      changes.push_back({hosts_field(route.host), is_there ? Value(place->address) : Value(Existence::absent), to,
                         ChangeKind::address});
    }
  }
  for (const HostsEntry& entry : planning.found.access.hosts) {
    if (!wanted.contains(entry.host)) {
      changes.push_back({hosts_field(entry.host), entry.address, Existence::absent, ChangeKind::address});
    }
  }
  return changes;
}

std::string hosts_reason(const std::vector<Change>& changes) {
  if (changes.empty()) {
    return "the IP address of the ingress controller may change";
  }
  return changes.size() == 1 ? "1 line of the hosts file differs"
                             : fmt::format("{} lines of the hosts file differ", changes.size());
}

struct HostsStep {
  Step step;
  std::set<std::string> touched;  ///< the fields of lines that change, or may change
};

HostsStep plan_hosts(const Planning& planning, Step address_pool, Step ingress_ready) {
  bool address_moves = address_pool.exists();
  const std::string& address = planning.found.kubernetes.ingress_address;
  bool has_routes = !planning.wanted.routes.empty();
  bool comes = has_routes && address.empty() && ingress_ready.exists();
  if (planning.found.kubernetes.presence == Presence::unknown || planning.found.access.presence != Presence::present ||
      (address.empty() && !comes && !address_moves && has_routes)) {
    return {};
  }
  std::vector<Change> changes = hosts_changes(planning, address_pool, address_moves ? "" : address);
  if (changes.empty() && !comes) {
    return {};
  }
  std::vector<std::string> hosts;
  std::ranges::transform(planning.wanted.routes, std::back_inserter(hosts), &RouteSpec::host);
  std::ranges::sort(hosts);
  HostsStep result;
  std::ranges::transform(changes, std::inserter(result.touched, result.touched.end()), &Change::field);
  if (comes) {
    std::ranges::transform(hosts, std::inserter(result.touched, result.touched.end()), hosts_field);
  }
  std::string reason = hosts_reason(changes);
  result.step = planning.builder.add(
      {WriteHosts{planning.wanted.name, std::move(hosts)}, std::move(reason), Impact::none, std::move(changes)},
      {ingress_ready, address_pool});
  return result;
}

void plan_probe(const Planning& planning, const AddonSteps& addons, const RouteSpec& route, Step routed, Step hosts,
                Step ingress_ready) {
  const ProbeState* probe = find_sorted(planning.found.access.probes, &ProbeState::host, route.host);
  bool answers = probe != nullptr && probe->answers;
  Step service_ready = step_of(addons.ready, route.addon);
  bool is_touched = routed.exists() || hosts.exists() || ingress_ready.exists() || service_ready.exists();
  if (answers && !is_touched) {
    return;
  }
  std::string reason = probe == nullptr || is_touched
                           ? fmt::format("{} has to answer", route.host)
                           : fmt::format("{} does not answer: {}", route.host, probe->detail);
  planning.builder.add({AwaitRoute{route.host, route.path}, std::move(reason)},
                       {routed, hosts, ingress_ready, service_ready});
}

}  // namespace

Step step_of(const std::map<std::string, Step>& steps, const std::string& name) {
  auto place = steps.find(name);
  return place == steps.end() ? Step{} : place->second;
}

const AddonSpec* addon_where(const Planning& planning, bool AddonSpec::*role) {
  auto place = std::ranges::find_if(planning.wanted.addons, [&](const AddonSpec& addon) { return addon.*role; });
  return place == planning.wanted.addons.end() ? nullptr : &*place;
}

void plan_routes(const Planning& planning, const AddonSteps& addons, Step address_pool) {
  const AddonSpec* ingress = addon_where(planning, &AddonSpec::is_ingress);
  Step ingress_ready = ingress == nullptr ? Step{} : step_of(addons.ready, ingress->name);
  HostsStep hosts = plan_hosts(planning, address_pool, ingress_ready);
  if (!planning.kubernetes_known() || addons.installed.empty()) {
    return;
  }
  bool can_probe = planning.found.access.presence == Presence::present;
  for (const RouteSpec& route : planning.wanted.routes) {
    Step routed = plan_route(planning, addons, route, ingress_ready);
    if (can_probe) {
      Step line = hosts.touched.contains(hosts_field(route.host)) ? hosts.step : Step{};
      plan_probe(planning, addons, route, routed, line, ingress_ready);
    }
  }
  delete_unwanted_routes(planning, addons);
}

}  // namespace tbx
