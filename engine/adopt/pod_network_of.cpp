// Describes a found cluster's pod network for the cluster file, and detects control planes that disagree about it.
#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "engine/adopt/adoption.h"

namespace tbx {

namespace {

using nlohmann::json;

/// The settings that tell Talos which network to install: `cluster.network.cni` and `cluster.proxy`. The proxy's image
/// is left out, because it follows the Kubernetes version.
FlatConfig network_settings(const FoundNode& node) {
  FlatConfig settings;
  for (const auto& [path, value] : node.running) {
    const bool is_one = path.starts_with("cluster.network.cni.") || path.starts_with("cluster.proxy.");
    const auto generated = node.generated.find(path);
    const bool is_usual = generated != node.generated.end() && generated->second == value;
    if (is_one && !is_usual && path != "cluster.proxy.image") settings.emplace(path, value);
  }
  return settings;
}

}  // namespace

json network_patch(const FoundCluster& cluster) {
  json patch;
  for (const auto& [path, value] : network_settings(cluster.nodes.front())) {
    std::string pointer = "/" + path;
    std::ranges::replace(pointer, '.', '/');
    patch[json::json_pointer(pointer)] = json::parse(value, nullptr, false);
  }
  return patch;
}

std::string network_remark(const FoundCluster& cluster) {
  const bool is_of_talos = network_settings(cluster.nodes.front()).empty();
  return is_of_talos ? "  # pods use Flannel and kube-proxy, as Talos installs them" : "";
}

std::optional<Refusal> why_not_keep_network(const FoundCluster& cluster) {
  const FoundNode& first = cluster.nodes.front();
  const auto other = std::ranges::find_if(cluster.nodes, [&](const FoundNode& node) {
    return node.role == Role::control_plane && network_settings(node) != network_settings(first);
  });
  if (other == cluster.nodes.end()) return std::nullopt;
  return Refusal{
      "pod-network",
      fmt::format("the machine configs of {} and {} name different networks for the pods, so Talos may install Flannel "
                  "or kube-proxy beside the network that the pods use. Give both the same cluster.network.cni and "
                  "cluster.proxy (talosctl patch machineconfig). Then look for a DaemonSet that is left over, "
                  "kube-flannel or kube-proxy: kubectl -n kube-system get daemonsets",
                  first.machine.name, other->machine.name)};
}

}  // namespace tbx
