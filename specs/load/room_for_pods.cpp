// Checks that the pods can run: that podSubnet has a range for each node, and that some node accepts the pods. Each key
// can be valid by itself, and still an apply would never finish.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "specs/addons/catalogue.h"
#include "specs/addons/pod_ranges.h"
#include "specs/load/load_steps.h"
#include "specs/names.h"

namespace tbx {
namespace {

using nlohmann::json;

/// Only a warning, because an existing cluster may have enough ranges. The engine refuses to create nodes beyond them,
/// see plan_limits.cpp.
void check_pod_ranges(Loading& loading, const Field& spec) {
  const auto ranges = pod_ranges(loading.spec);
  const std::uint64_t nodes = loading.spec.nodes.size();
  if (!ranges || nodes <= ranges->count) return;
  warn(loading, member(member(spec, "network"), "podSubnet").path,
       fmt::format(
           "podSubnet {1} has room for the pods of only {2} node{3}, since each node gets a /{0} of it, but the file "
           "has {4} nodes. Before the first apply, set podSubnet to {5} or a larger subnet: it can't be changed later",
           ranges->node_prefix_length, ranges->subnet, ranges->count, ranges->count == 1 ? "" : "s", nodes,
           subnet_for_pods_of(*ranges, nodes)));
}

const Taint* keeps_pods_off(const NodeSpec& node) {
  const auto taint = std::ranges::find_if(
      node.taints, [](const Taint& each) { return each.effect != TaintEffect::prefer_no_schedule; });
  return taint == node.taints.end() ? nullptr : &*taint;
}

/// Whether there are tolerations anywhere in the values. Only the chart knows which pods they are for.
bool has_tolerations(const json& values) {
  if (!values.is_structured()) return false;
  return std::ranges::any_of(values.items(), [](const auto& member) {
    const bool is_one = member.key() == "tolerations" && member.value().is_array() && !member.value().empty();
    return is_one || has_tolerations(member.value());
  });
}

/// Whether the addon has a pod that tolerates no taint. The pod network and DaemonSets run on every node. For charts
/// that tbx does not know, the answer is no.
bool needs_a_place(const AddonSpec& addon) {
  if (find_in_catalogue(addon.name) == nullptr || has_tolerations(json::parse(addon.values))) return false;
  return std::ranges::any_of(addon.ready, [&](const ReadyGate& gate) {
    const bool runs_everywhere = addon.is_cni && gate.name.ends_with("-operator");
    return !runs_everywhere && (gate.kind == "Deployment" || gate.kind == "StatefulSet");
  });
}

/// Why no node accepts the pods, and the key that says so.
struct Obstacle {
  Field field;
  std::string text;
};

Obstacle obstacle_in(const ClusterSpec& wanted, const Field& spec) {
  const auto tainted = std::ranges::find_if(
      wanted.nodes, [](const NodeSpec& node) { return node.schedulable && keeps_pods_off(node) != nullptr; });
  const Field control_plane = member(spec, "controlPlane");
  if (tainted == wanted.nodes.end()) {
    return {member(control_plane, "schedulable"), "there is no worker, and the control plane is not schedulable"};
  }
  const Taint& taint = *keeps_pods_off(*tainted);
  const std::string value = taint.value.empty() ? "" : "=" + taint.value;
  const std::string text = fmt::format("each node that may run workloads has a taint, such as {}{}:{}", taint.key,
                                       value, taint_effect_name(taint.effect));
  if (tainted->role == Role::control_plane) return {member(control_plane, "taints"), text};
  const Field workers = member(spec, "workers");
  for (const Field& pool : workers.value->is_array() ? children(workers) : std::vector<Field>{workers}) {
    if (const Field taints = member(pool, "taints")) return {taints, text};
  }
  return {workers, text};
}

void check_places(Loading& loading, const Field& spec) {
  const ClusterSpec& wanted = loading.spec;
  const auto takes_pods = [](const NodeSpec& node) { return node.schedulable && keeps_pods_off(node) == nullptr; };
  if (wanted.nodes.empty() || std::ranges::any_of(wanted.nodes, takes_pods)) return;
  std::vector<std::string> homeless;
  // tbx sets taints when a node is Ready, and by then the pods of the network already run on it.
  const bool are_tainted_later = std::ranges::any_of(wanted.nodes, &NodeSpec::schedulable);
  for (const AddonSpec& addon : wanted.addons) {
    const bool comes_before_taints = addon.is_cni && are_tainted_later;
    if (!comes_before_taints && needs_a_place(addon)) homeless.push_back(addon.name);
  }
  if (homeless.empty()) return;
  const Obstacle obstacle = obstacle_in(wanted, spec);
  warn(loading, obstacle.field.path,
       fmt::format("no node can run the pods of {}: {}. Add a worker without a taint, set schedulable: true for the "
                   "control plane, or add tolerations to the values",
                   fmt::join(homeless, ", "), obstacle.text));
}

}  // namespace

void check_room_for_pods(Loading& loading, const Field& spec) {
  check_pod_ranges(loading, spec);
  check_places(loading, spec);
}

}  // namespace tbx
