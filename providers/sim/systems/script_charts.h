// Simulates what scripts install in a cluster: charts without tbx's label, and Traefik's own routes.
#pragma once

#include <string>
#include <string_view>

#include "providers/sim/world/live_world.h"

namespace tbx::sim {

/// How Traefik is reached.
enum class ScriptIngress { none, load_balancer, node_port };

/// This prefix before a route's host marks an IngressRoute, Traefik's own kind, which tbx neither makes nor reads.
inline constexpr std::string_view ingress_route = "IngressRoute ";

/// Installs the charts and routes as the scripts do, with helm upgrade --install and kubectl apply.
void install_by_scripts(LiveWorld& live, const std::string& cluster_id, bool has_cilium, ScriptIngress ingress);

/// Moves the scripts' charts into the simulated cluster. The world stores them separately until tbx manages the
/// cluster, because it models a cluster only from then on.
void bring_back_charts(LiveWorld& live, const std::string& cluster, const std::string& cluster_id);
/// Moves the charts aside again, and removes the cluster from the world. Pre: the cluster exists.
void keep_charts_aside(LiveWorld& live, const std::string& cluster);

}  // namespace tbx::sim
