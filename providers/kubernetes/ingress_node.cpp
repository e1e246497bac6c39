#include "providers/kubernetes/ingress_node.h"

#include <algorithm>

namespace tbx {

std::string ingress_node_address(const ClusterSpec& spec, const Observed& found) {
  const auto carries_workloads = [&](const KubernetesNode& node) {
    const auto wanted = std::ranges::find(spec.nodes, node.name, &NodeSpec::name);
    return node.ready && !node.unschedulable && wanted != spec.nodes.end() && wanted->schedulable;
  };
  for (const KubernetesNode& node : found.kubernetes.nodes) {
    if (!carries_workloads(node)) continue;
    for (const Machine& machine : found.host.machines) {
      const bool is_it = machine.mark.cluster == spec.name && machine.name == node.name;
      if (is_it && !machine.dhcp_address.empty()) return machine.dhcp_address;
    }
  }
  return "";
}

}  // namespace tbx
