#include "providers/sim/systems/script_charts.h"

#include <array>

#include <fmt/format.h>

#include "providers/sim/world/rules.h"
#include "specs/ip.h"

namespace tbx::sim {

namespace {

/// The key under which the charts are kept aside. No cluster of tbx can have this name.
std::string place_aside(const std::string& cluster_id) { return "by scripts " + cluster_id; }

SimRelease& add_release(LiveWorld& live, const std::string& place, const std::string& name,
                        const std::string& namespace_name, const std::string& version) {
  touch(live, EntityKind::kube_namespace, namespace_name, place);
  live.world.clusters[place].namespaces[namespace_name].privileged = namespace_name == "metallb-system";
  SimRelease& release = change_release(live, place, name);
  release.namespace_name = namespace_name;
  release.status = "deployed";
  release.chart = name;
  release.version = version;
  return release;
}

/// Returns the first address of the load balancer's pool, which has eleven at the top of the switch's subnet.
std::string first_of_pool(const World& world) {
  constexpr std::uint32_t from_the_end = 15;
  const auto subnet = parse_ipv4_network(world.host.subnet);
  return format_address(Ipv4Address{range_of(*subnet).last.value - from_the_end});
}

void add_ingress(LiveWorld& live, const std::string& place, ScriptIngress ingress) {
  const bool is_at_a_node = ingress == ScriptIngress::node_port;
  SimRelease& traefik = add_release(live, place, "traefik", "traefik", "39.0.0");
  traefik.is_ingress = true;
  traefik.values = is_at_a_node ? R"({"ports":{"web":{"nodePort":30080}},"service":{"type":"NodePort"}})"
                                : R"({"service":{"type":"LoadBalancer"}})";
  if (!is_at_a_node) {
    add_release(live, place, "metallb", "metallb-system", "0.15.3").is_load_balancer = true;
    facts_of(live, place).service_addresses["traefik/traefik"] = first_of_pool(live.world);
  }
  struct Dashboard {
    const char* host;
    SimRoute route;
  };
  const std::array dashboards{
      Dashboard{"grafana.talos.local", {"monitoring", "kube-prometheus-stack-grafana", 80, false}},
      Dashboard{"traefik.talos.local", {"traefik", "api@internal", 80, false}}};
  add_release(live, place, "kube-prometheus-stack", "monitoring", "82.0.0");
  for (const Dashboard& dashboard : dashboards) {
    const std::string name = std::string(ingress_route) + dashboard.host;
    touch(live, EntityKind::route, name, place);
    live.world.clusters[place].routes[name] = dashboard.route;
  }
}

void move_charts(LiveWorld& live, const std::string& from, const std::string& to) {
  const auto place = live.world.clusters.find(from);
  if (place == live.world.clusters.end()) return;
  const SimCluster moved = place->second;
  for (const auto& [name, release] : moved.releases) change_release(live, to, name) = release;
  for (const auto& [name, state] : moved.namespaces) {
    touch(live, EntityKind::kube_namespace, name, to);
    live.world.clusters[to].namespaces[name] = state;
  }
  for (const auto& [name, route] : moved.routes) {
    touch(live, EntityKind::route, name, to);
    live.world.clusters[to].routes[name] = route;
  }
  ClusterFacts& facts = facts_of(live, to);
  facts.service_addresses = moved.facts.service_addresses;
  facts.address_pool = moved.facts.address_pool;
  facts.pool_addon = moved.facts.pool_addon;
  facts.custom_resource_definitions = moved.facts.custom_resource_definitions;
  forget_cluster(live, from);
}

}  // namespace

void install_by_scripts(LiveWorld& live, const std::string& cluster_id, bool has_cilium, ScriptIngress ingress) {
  const std::string place = place_aside(cluster_id);
  if (has_cilium) add_release(live, place, "cilium", "kube-system", "1.19.0").is_network = true;
  if (ingress != ScriptIngress::none) add_ingress(live, place, ingress);
}

void bring_back_charts(LiveWorld& live, const std::string& cluster, const std::string& cluster_id) {
  move_charts(live, place_aside(cluster_id), cluster);
  live.world.clusters.erase(place_aside(cluster_id));
}

void keep_charts_aside(LiveWorld& live, const std::string& cluster) {
  move_charts(live, cluster, place_aside(live.world.clusters.at(cluster).facts.id));
}

}  // namespace tbx::sim
