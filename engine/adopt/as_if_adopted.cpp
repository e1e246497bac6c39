// Makes the first plan of a found cluster: the usual planner runs on the facts that are expected after the adoption.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/adopt/adoption.h"
#include "engine/adopt/lost_machines.h"
#include "engine/adopt/take_over.h"
#include "engine/configs/generated_config.h"
#include "engine/configs/machine_config.h"
#include "engine/facts/ownership.h"
#include "engine/ops/op.h"
#include "specs/base/json_text.h"
#include "specs/load/load.h"
#include "specs/secrets/mask.h"

namespace tbx {

namespace {

void mark_machine(const FoundCluster& cluster, const FoundNode& node, const ClusterSpec& spec, const NodeSpec& wanted,
                  HostState& host) {
  const auto machine = std::ranges::find(host.machines, node.machine.id, &Machine::id);
  if (machine == host.machines.end()) return;
  if (machine->vm_name.empty() && machine->name != wanted.name) machine->vm_name = machine->name;
  machine->name = wanted.name;
  machine->dhcp_address = node.address;
  machine->mark = mark_after_adoption(cluster, node, spec, wanted);
  host.disks.push_back({.node = wanted.name,
                        .path = machine->disk_path,
                        .size_gib = node.disk_gib,
                        .attached_to = machine->id,
                        .was_booted = true,
                        .mark = machine->mark});
}

/// Drops the values that Talos generates anew for each cluster. They always differ, so the difference means nothing.
void drop_what_each_cluster_has(Role role, FlatConfig& overlay) {
  for (const auto& [path, value] : flatten_config(generated_config(role))) {
    if (value == json_text(generated_for_each_cluster)) overlay.erase(path);
  }
}

FlatConfig overlay_of(const FoundNode& node, const FlatConfig& wish) {
  std::set<std::string> kept;
  for (const auto& [path, value] : wish) kept.insert(path);
  FlatConfig overlay = config_overlay(node.generated, node.running, kept);
  drop_what_each_cluster_has(node.role, overlay);
  tell_hostname_in_todays_words(overlay);
  return overlay;
}

KubernetesNode kubernetes_node_of(const FoundNode& node, const std::string& name) {
  KubernetesNode made;
  made.name = name;
  made.system_uuid = node.talos.uuid;
  made.ready = node.talos.ready;  // Talos itself is ready only when its Node is
  made.kubelet_version = node.kubernetes_version;
  made.internal_address = node.address;
  return made;
}

CredentialState credentials_of(const FoundCluster& cluster) {
  CredentialState credentials{.secrets = Presence::present,
                              .cluster_id = cluster.id,
                              .talosconfig = Presence::present,
                              .talosconfig_endpoints = {},
                              .kubeconfig = Presence::present,
                              .kubeconfig_server = ""};
  for (const FoundNode& node : cluster.nodes) {
    if (node.role == Role::control_plane) credentials.talosconfig_endpoints.push_back(node.address);
  }
  credentials.kubeconfig_server = fmt::format("https://{}:6443", cluster.nodes.front().address);
  std::ranges::sort(credentials.talosconfig_endpoints);
  return credentials;
}

void rename_member(const std::string& from, const std::string& to, EtcdState& etcd) {
  const auto member = std::ranges::find(etcd.members, from, &EtcdMember::node);
  if (member != etcd.members.end()) member->node = to;
}

/// Settings of the running configs that the file doesn't have, and that the first apply would take away: for each path,
/// the nodes that have it.
std::map<std::string, std::vector<std::string>> lost_settings(const Plan& plan) {
  std::map<std::string, std::vector<std::string>> lost;
  for (const Action& action : plan.actions) {
    const auto* op = std::get_if<ApplyConfig>(&action.op);
    if (op == nullptr) continue;
    for (const Change& change : action.changes) {
      if (!op->config.contains(change.field)) lost[change.field].push_back(op->target);
    }
  }
  return lost;
}

std::optional<Refusal> why_settings_are_lost(const Plan& plan) {
  std::vector<std::string> lost;
  for (const auto& [path, nodes] : lost_settings(plan)) {
    lost.push_back(fmt::format("{} of {}", path, fmt::join(nodes, " and ")));
  }
  if (lost.empty()) return std::nullopt;
  return Refusal{"settings",
                 fmt::format("an apply would remove these settings from the machine configs: {}. tbx writes a setting "
                             "into the file only if it can't hold a secret, and all control planes or all workers "
                             "share it. If the nodes can run without these settings for a while, remove them (talosctl "
                             "edit machineconfig), run tbx adopt again, then add them to the file as patches",
                             fmt::join(lost, ", "))};
}

Plan first_plan_of(const ClusterSpec& spec, const FoundCluster& cluster, const HostState& host) {
  const ClusterSpec wanted = masked(spec, nullptr);
  return make_plan(wanted, as_if_adopted(cluster, host, wanted));
}

/// The plan of a file without patches shows which settings need one.
SharedSettings settings_to_keep(const FoundCluster& cluster, const HostState& host) {
  const LoadedSpec bare = load_cluster_spec(file_of(cluster), {"cluster.yaml"});
  if (!bare.spec) return {};
  const Plan plan = first_plan_of(*bare.spec, cluster, host);
  std::set<std::string> paths;
  for (const Action& action : plan.actions) {
    for (const Change& change : action.changes) paths.insert(change.field);
  }
  return shared_settings(cluster, paths);
}

}  // namespace

Observed as_if_adopted(const FoundCluster& cluster, const HostState& host, const ClusterSpec& wanted) {
  Observed found;
  found.host = host;
  found.host.switch_presence = Presence::present;
  found.talos_presence = found.kubernetes.presence = found.helm.presence = found.access.presence = Presence::present;
  found.etcd = cluster.etcd;
  found.credentials = credentials_of(cluster);
  found.kubernetes.version = cluster.nodes.front().kubernetes_version;
  const std::vector<std::string> names = names_by_tbx(cluster);
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (const NodeSpec* node = wanted_node(wanted, names[i])) {
      mark_machine(cluster, cluster.nodes[i], wanted, *node, found.host);
    }
  }
  std::ranges::sort(found.host.machines, {}, [](const Machine& each) { return std::tie(each.name, each.id); });
  std::ranges::sort(found.host.disks, {}, [](const Disk& each) { return std::tie(each.node, each.path); });
  const NodeNetwork network = lay_out_node_network(wanted, found);
  const ConfigFacts facts = config_facts(wanted, found, network);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const FoundNode& node = cluster.nodes[i];
    const NodeSpec* wish = wanted_node(wanted, names[i]);
    if (wish == nullptr) continue;
    rename_member(node.talos.hostname, names[i], found.etcd);
    TalosNode& talos = found.talos[names[i]] = node.talos;
    talos.hostname = names[i];
    talos.addresses = {node.address};
    talos.etcd_data = node.role == Role::control_plane ? Presence::present : Presence::absent;
    talos.config = overlay_of(node, wanted_config(wanted, *wish, facts));
    found.kubernetes.nodes.push_back(kubernetes_node_of(node, names[i]));
  }
  std::ranges::copy_if(
      cluster.kubernetes.nodes, std::back_inserter(found.kubernetes.nodes),
      [&](const KubernetesNode& node) { return whereabouts_of(node, cluster, host) != Whereabouts::there; });
  std::ranges::sort(found.kubernetes.nodes, {}, &KubernetesNode::name);
  return found;
}

Adoption adoption_of(const FoundCluster& cluster, const HostState& host) {
  Adoption adoption{file_of(cluster, settings_to_keep(cluster, host)), why_not_adopt(cluster, host), std::nullopt};
  const LoadedSpec loaded = load_cluster_spec(adoption.file, {"cluster.yaml"});
  if (!loaded.spec) {
    // Usually an obstacle already explains the problem in better words.
    const bool is_told = !adoption.obstacles.empty();
    for (const Problem& problem : loaded.problems) {
      if (!is_told && problem.severity == Problem::error) adoption.obstacles.push_back({"file", problem.message});
    }
    return adoption;
  }
  adoption.first_plan = first_plan_of(*loaded.spec, cluster, host);
  if (auto lost = why_settings_are_lost(*adoption.first_plan)) adoption.obstacles.push_back(*std::move(lost));
  return adoption;
}

}  // namespace tbx
