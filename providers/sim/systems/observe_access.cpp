// What the user's own machine reports: its hosts file, and whether the routes answer.
#include <algorithm>
#include <map>
#include <string_view>

#include "providers/sim/systems/observe.h"
#include "providers/sim/world/state.h"
#include "specs/base/find_sorted.h"

namespace tbx::sim {

namespace {

void read_hosts_file(const World& world, const ClusterSpec& spec, const std::string& cluster_id, AccessState& access) {
  for (const HostsLine& line : world.hosts_file) {
    if (is_line_of(line, spec.name, cluster_id)) {
      access.hosts.push_back({line.host, line.address});
      access.hosts_cluster_id = line.cluster_id;
    } else if (find_sorted(spec.routes, &RouteSpec::host, line.host) != nullptr) {
      access.foreign_hosts.push_back({line.host, line.address});
    }
  }
  std::ranges::sort(access.hosts, {}, &HostsEntry::host);
  std::ranges::sort(access.foreign_hosts, {}, &HostsEntry::host);
}

std::vector<ProbeState> probe_routes(const World& world, const ClusterSpec& spec) {
  std::map<std::string_view, const HostsLine*> lines;  // of several for one host the first counts
  for (const HostsLine& line : world.hosts_file) {
    lines.try_emplace(line.host, &line);
  }
  std::vector<ProbeState> probes;
  for (const RouteSpec& route : spec.routes) {
    auto line = lines.find(route.host);
    Probe probe = probe_route(world, spec.name, line == lines.end() ? nullptr : line->second, route.host,
                              route.served_by_ingress_itself);
    probes.push_back({route.host, probe.answers, probe.detail});
  }
  return probes;
}

}  // namespace

void observe_access(const World& world, const ClusterSpec& spec, const Scope& scope, Observed& found) {
  AccessState access;
  access.presence = Presence::present;
  read_hosts_file(world, spec, found.credentials.cluster_id, access);
  // No rule depends on whether they answer.
  access.probes = scope.whole ? probe_routes(world, spec) : std::move(found.access.probes);
  found.access = std::move(access);
}

}  // namespace tbx::sim
