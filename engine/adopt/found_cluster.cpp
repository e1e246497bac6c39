#include "engine/adopt/found_cluster.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <nlohmann/json.hpp>

namespace tbx {

const FoundNode* first_node_of(const FoundCluster& cluster, Role role) {
  const auto node = std::ranges::find(cluster.nodes, role, &FoundNode::role);
  return node == cluster.nodes.end() ? nullptr : &*node;
}

std::vector<FoundCluster> clusters_of(std::vector<NodeOfCluster> nodes) {
  std::map<std::pair<std::string, std::string>, FoundCluster> by_name;
  for (NodeOfCluster& each : nodes) {
    FoundCluster& cluster = by_name[{each.cluster, each.id}];
    cluster.name = each.cluster;
    cluster.id = each.id;
    // The host lists an adopted VM under its node's name. Restore the VM's own name.
    Machine& machine = each.node.machine;
    if (!machine.vm_name.empty()) machine.name = std::exchange(machine.vm_name, {});
    cluster.nodes.push_back(std::move(each.node));
  }
  std::vector<FoundCluster> clusters;
  for (auto& [name, cluster] : by_name) {
    std::ranges::sort(cluster.nodes, {}, [](const FoundNode& node) {
      return std::tuple(node.role, std::string_view(node.machine.name), std::string_view(node.machine.id));
    });
    clusters.push_back(std::move(cluster));
  }
  return clusters;
}

bool may_be_of_scripts(const Machine& machine) {
  return machine.mark.cluster.empty() || !machine.mark.adopted_disk.empty();
}

bool is_taken_over(const FoundCluster& cluster) {
  return std::ranges::none_of(cluster.nodes, [](const FoundNode& node) { return node.machine.mark.cluster.empty(); });
}

std::vector<ClosedMachine> machines_out_of_reach(const HostState& host) {
  std::vector<ClosedMachine> closed;
  for (const Machine& machine : host.machines) {
    if (!machine.mark.cluster.empty()) continue;
    if (machine.power != Power::running) {
      closed.push_back({machine.name, "is not running"});
    } else if (machine.addresses.empty()) {
      closed.push_back({machine.name, "has no address that this host can see: start it, and wait until Talos runs"});
    }
  }
  return closed;
}

std::string config_text(const FlatConfig& config, const std::string& path) {
  const auto leaf = config.find(path);
  if (leaf == config.end()) return {};
  const auto value = nlohmann::json::parse(leaf->second, nullptr, false);
  return value.is_string() ? value.get<std::string>() : "";
}

}  // namespace tbx
