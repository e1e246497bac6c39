// Changes of an existing cluster that tbx can't make yet, or that are impossible. The plan refuses them and says why.
#include <algorithm>

#include <fmt/format.h>

#include "engine/configs/config_changes.h"
#include "engine/facts/ownership.h"
#include "engine/facts/shell_words.h"
#include "engine/rules/host_rules.h"
#include "engine/stages/planning.h"
#include "specs/addons/pod_ranges.h"

namespace tbx {

namespace {

constexpr const char* no_change_yet = "no-change-yet";

void check_switch(const Planning& planning, const NodePlan& node, Step& no_new_nodes) {
  const std::string& wanted = planning.wanted.hyperv.switch_name;
  if (node.machine == nullptr || node.machine->switch_name.empty() || node.machine->switch_name == wanted) {
    return;
  }
  no_new_nodes = planning.builder.refuse(
      StartMachine{node.spec->name, node.machine->id},
      {no_change_yet, fmt::format("{0} is connected to the switch {1}, and the file asks for {2}. This version of tbx "
                                  "can't connect an existing VM to another switch: set hyperv.switch back, or do it by "
                                  "hand (Connect-VMNetworkAdapter -VMName {3} -SwitchName '{2}')",
                                  node.spec->name, node.machine->switch_name, wanted, vm_argument(*node.machine))});
}

/// Talos' pod and service subnets can't change later: nodes and pods would be cut off from one another.
void check_subnets(const Planning& planning, const NodePlan& node, Step& no_new_nodes) {
  if (node.talos == nullptr || node.talos->presence != Presence::present || node.talos->config.empty() ||
      planning.phase != EtcdPhase::living) {
    return;
  }
  auto check = [&](const std::string& wanted, const char* path, const char* key) {
    auto place = node.talos->config.find(path);
    std::string now = place == node.talos->config.end() ? "" : place->second;
    FlatConfig as_config;
    if (!wanted.empty()) {
      as_config[path] = fmt::format("[\"{}\"]", wanted);
    }
    if (!config_changes(node.spec->role, now.empty() ? FlatConfig{} : FlatConfig{{path, now}}, as_config).empty()) {
      no_new_nodes = planning.builder.refuse(
          ApplyConfig{node.spec->name, {}},
          {"network-subnets", fmt::format("network.{0} can't change after a cluster is created, and {1} runs with {2}: "
                                          "undo your change of network.{0}",
                                          key, node.spec->name, now.empty() ? "Talos' default" : now)});
    }
  };
  check(planning.wanted.network.pod_subnet, "cluster.network.podSubnets", "podSubnet");
  if (node.spec->role == Role::control_plane) {
    check(planning.wanted.network.service_subnet, "cluster.network.serviceSubnets", "serviceSubnet");
  }
}

/// A node without addresses for its pods never becomes Ready. Old nodes keep their addresses until new ones are Ready.
void check_pod_ranges(const Planning& planning, const Nodes& nodes, Step& no_new_nodes) {
  const auto is_new = [](const NodePlan& node) { return node.machine == nullptr && node.kubernetes == nullptr; };
  const auto first = std::ranges::find_if(nodes, is_new);
  const auto ranges = first == nodes.end() ? std::nullopt : pod_ranges(planning.wanted);
  const auto going = std::ranges::count_if(planning.found.kubernetes.nodes, [&](const KubernetesNode& node) {
    return wanted_node(planning.wanted, node.name) == nullptr;
  });
  const std::uint64_t needed = nodes.size() + static_cast<std::uint64_t>(going);
  if (!ranges || needed <= ranges->count) {
    return;
  }
  const std::string others = going == 0 ? "" : fmt::format(" until {} old nodes are deleted", going);
  const bool is_living = planning.phase == EtcdPhase::living;
  no_new_nodes = planning.builder.refuse(
      StartMachine{first->spec->name, ""},
      {"addresses-exhausted",
       fmt::format("each node needs a /{} of podSubnet {} for its pods. The subnet has room for only {} of these "
                   "ranges, but there would be {} nodes{}. {}",
                   ranges->node_prefix_length, ranges->subnet, ranges->count, needed, others,
                   is_living ? std::string("Use fewer nodes: podSubnet can't be changed after the first apply")
                             : fmt::format("Set network.podSubnet to {} or a larger subnet",
                                           subnet_for_pods_of(*ranges, needed)))});
}

/// While etcd can't be checked, a renamed control plane may hold its only data. Here only for nodes that the file no
/// longer names: for the others, the step that would create the VM is refused.
void check_names(const Planning& planning, Step& no_new_nodes) {
  if (planning.phase == EtcdPhase::living) {
    return;
  }
  for (const Machine& machine : planning.found.host.machines) {
    const std::string& node = machine.mark.node;
    const bool is_left_out = planning.ours.is_ours(machine) && is_control_plane(planning.ours, node) &&
                             wanted_node(planning.wanted, node) == nullptr;
    const Verdict why = is_left_out ? why_not_absent(planning.builder.question(planning.found.etcd), node) : Verdict{};
    if (why) {
      no_new_nodes = planning.builder.refuse(StartMachine{node, machine.id}, *why);
    }
  }
}

}  // namespace

Step plan_limits(const Planning& planning, const Nodes& nodes) {
  Step no_new_nodes;
  for (const NodePlan& node : nodes) {
    check_switch(planning, node, no_new_nodes);
    check_subnets(planning, node, no_new_nodes);
  }
  check_pod_ranges(planning, nodes, no_new_nodes);
  check_names(planning, no_new_nodes);
  return no_new_nodes;
}

}  // namespace tbx
