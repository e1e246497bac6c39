// Chooses the rules that check a step which changes Talos or etcd.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/clusters_on_host.h"
#include "engine/ops/visit_ops.h"
#include "engine/rules/bootstrap_rules.h"
#include "engine/rules/host_rules.h"
#include "engine/rules/identity_rules.h"
#include "engine/rules/membership_rules.h"
#include "engine/rules/policy_parts.h"
#include "engine/rules/removal_rules.h"
#include "engine/rules/version_rules.h"
#include "specs/base/json_text.h"
#include "specs/base/text_layout.h"

namespace tbx {

namespace {

Verdict check(const Asked& asked, const BootstrapEtcd& op) { return why_not_bootstrap(asked, op.target); }

std::string how_to_bring_secrets(const std::string& cluster) {
  return fmt::format(
      "copy secrets.yaml there from the computer that made the cluster, or from a backup. If there is no copy, make "
      "one from a control plane's machine config: talosctl gen secrets --from-controlplane-config FILE -o "
      "_out/{}/secrets.yaml",
      cluster);
}

/// New secrets for a cluster that still exists would lock its owner out for good.
Verdict check(const Asked& asked, const GenerateSecrets& op) {
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  const std::vector<ClusterOnHost> others = clusters_named(asked.found.host, asked.wanted.name);
  if (others.empty()) {
    note_passed(asked.passed, "secrets-lost",
                [&] { return fmt::format("the host has no VM and no disk of a cluster named {}", op.target); });
    return std::nullopt;
  }
  const std::string bring_secrets =
      fmt::format("its secrets are missing in _out/{}: {}", op.target, how_to_bring_secrets(op.target));
  if (const std::string_view folder = other_folder(others, asked.wanted); !folder.empty()) {
    return Refusal{"not-ours",
                   fmt::format("this host already has a cluster named {}, made from the folder {}. Give yours another "
                               "name (metadata.name). If it is the same cluster after all, {}",
                               op.target, printable(folder), bring_secrets)};
  }
  return Refusal{"secrets-lost", fmt::format("this host already has a cluster named {}. If yours is a new one, give it "
                                             "another name (metadata.name). If it is the same cluster, {}",
                                             op.target, bring_secrets)};
}

/// With its first config Talos installs itself, and overwrites what a control plane's disk may hold.
Verdict why_not_install(const Asked& asked, const std::string& node) {
  const Disk* disk = asked.ours.disk(node);
  const TalosNode* talos = talos_node(asked.found, node);
  bool may_have_data = disk != nullptr && disk->mark.bootstrap != BootstrapMark::none && talos != nullptr &&
                       talos->stage == TalosStage::maintenance && talos->etcd_data != Presence::absent;
  auto verdict = may_have_data ? why_not_give_up_data(asked, *disk) : Verdict{};
  if (verdict) {
    verdict->reason += fmt::format(
        ". {0} has booted from the ISO: if it got a machine config now, Talos would install itself and erase the disk. "
        "Take the ISO out of its DVD drive and restart {0}, so that it boots from the disk, or start the other control "
        "planes first",
        node);
  }
  return verdict;
}

/// Talos installs the network that a control plane's machine config names (Flannel by default), and never removes one.
/// So a running cluster must keep its network: two networks would give the same addresses to different pods.
Verdict why_not_bring_network(const Asked& asked, const ApplyConfig& op) {
  constexpr const char* path = "cluster.network.cni.name";
  const TalosNode* talos = talos_node(asked.found, op.target);
  const bool has_network = std::ranges::any_of(asked.found.kubernetes.nodes, &KubernetesNode::ready);
  const bool has_configs = talos != nullptr && !talos->config.empty() && !op.config.empty();
  if (!has_network || !has_configs || !is_control_plane(asked.ours, op.target)) return std::nullopt;
  const auto name_in = [&](const std::map<std::string, std::string>& config) {
    const auto name = config.find(path);
    return name == config.end() || name->second == json_null() ? json_text("flannel") : name->second;
  };
  const std::string now = name_in(talos->config);
  const std::string wanted = name_in(op.config);
  if (now == wanted || wanted == json_text("none")) return std::nullopt;
  return Refusal{
      "one-disruption",
      fmt::format("the machine config of {0} sets {1} to {2}. Changing it to {3} would make Talos install a second pod "
                  "network. Put this into the file's patches: cluster: {{network: {{cni: {{name: {2}}}}}}}",
                  op.target, path, now, wanted)};
}

Verdict check(const Asked& asked, const ApplyConfig& op) {
  for (const Verdict& verdict :
       {machine_is_the_planned_one(asked, op.target, ""), why_version_does_not_fit(asked, op)}) {
    if (verdict) {
      return verdict;
    }
  }
  if (auto verdict = talos_is_of_the_machine(asked, op.target)) {
    return verdict;
  }
  if (auto verdict = why_not_bring_network(asked, op)) {
    return verdict;
  }
  if (op.mode == ConfigMode::reboot) {
    return why_not_restart(asked, op.target);
  }
  if (auto verdict = why_not_install(asked, op.target)) {
    return verdict;
  }
  return why_not_join(asked, op.target);
}

Verdict check(const Asked& asked, const UpgradeTalos& op) {
  if (auto verdict = machine_is_the_planned_one(asked, op.target, "")) {
    return verdict;
  }
  if (is_control_plane(asked.ours, op.target)) {
    if (auto verdict = why_not_upgrade_with_alarm(asked)) return verdict;
  }
  return why_not_restart(asked, op.target);
}

Verdict check(const Asked& asked, const LeaveEtcd& op) {
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  if (auto verdict = not_protected(asked, op.target, "member")) {
    return verdict;
  }
  return why_not_leave(asked, op);
}

/// The member of a protected node is removed only if the node's VM is already gone.
Verdict check(const Asked& asked, const RemoveEtcdMember& op) {
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  bool is_there = asked.ours.machine(op.target) != nullptr;
  if (auto verdict = is_there ? not_protected(asked, op.target, "member") : Verdict{}) {
    return verdict;
  }
  if (auto verdict = why_not_absent(asked, op.target)) {
    return verdict;
  }
  return why_not_remove_member(asked, op);
}

}  // namespace

Verdict check_talos_op(const Asked& asked, const Op& op) {
  return visit_ops_of<System::talos, Verdict>(op, [&](const auto& each) { return check(asked, each); });
}

}  // namespace tbx
