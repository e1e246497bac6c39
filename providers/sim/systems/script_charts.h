// What scripts install in a cluster: charts without tbx's label, and Traefik's own routes.
#pragma once

#include <string>
#include <string_view>

#include "providers/sim/world/live_world.h"

namespace tbx::sim {

/// How Traefik is reached.
enum class ScriptIngress { none, load_balancer, node_port };

/// Before the host of a route of Traefik's own kind (IngressRoute), which tbx neither makes nor looks at.
inline constexpr std::string_view ingress_route = "IngressRoute ";

/// As their commands do: helm upgrade --install, then kubectl apply.
void install_by_scripts(LiveWorld& live, const std::string& cluster_id, bool has_cilium, ScriptIngress ingress);

/// The world knows a cluster only while tbx does. What is installed in it is kept aside meanwhile.
void bring_back_charts(LiveWorld& live, const std::string& cluster, const std::string& cluster_id);
/// Pre: the cluster is there. Then it is forgotten.
void keep_charts_aside(LiveWorld& live, const std::string& cluster);

}  // namespace tbx::sim
