// From a running VM to a Talos that runs with the wanted machine config.
#include <algorithm>

#include <fmt/format.h>

#include "engine/configs/config_changes.h"
#include "engine/configs/machine_config.h"
#include "engine/configs/wanted_configs.h"
#include "engine/facts/ownership.h"
#include "engine/stages/plan_images.h"
#include "engine/stages/planning.h"
#include "specs/talos/talos_fields.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

using Config = std::map<std::string, std::string>;

/// The release that the cluster runs; for a new cluster the file's, or the default of its Talos.
std::string kubernetes_for_new_nodes(const Planning& planning) {
  if (!planning.found.kubernetes.version.empty()) {
    return planning.found.kubernetes.version;
  }
  return planning.wanted.kubernetes_version;
}

/// What a node without a config starts with.
struct Beginning {
  const Config& config;
  const std::string& kubernetes;
};

EtcdState members_but(EtcdState etcd, const std::string& node) {
  std::erase_if(etcd.members, [&](const EtcdMember& member) { return member.node == node; });
  return etcd;
}

/// Records that the node's disk holds more than the copied image, before Talos writes to it: from then on the disk is
/// kept.
Step mark_booted(const Planning& planning, const NodePlan& node, std::string_view why) {
  if (!node.is_fresh_copy) {
    return {};
  }
  const std::string& name = node.spec->name;
  return planning.builder.add({MarkBooted{name}, fmt::format("{} {}", name, why)}, {node.address});
}

/// Whether the node waits for its first config with an older Talos than the file names now. It gets a config that this
/// Talos knows, and is upgraded once it runs.
bool waits_with_older_release(const NodePlan& node, const std::string& talos_version) {
  return node.boot == Boot::stays && node.talos != nullptr && node.talos->stage == TalosStage::maintenance &&
         parse_version(node.talos->version) && is_older(node.talos->version, talos_version);
}

/// Waits for a node that boots without a config, configures it, and waits until Talos runs with that config.
void configure_blank(const Planning& planning, const Foundation& base, const Membership& membership, NodePlan& node,
                     const Beginning& beginning) {
  const std::string& talos =
      waits_with_older_release(node, base.talos_version) ? node.talos->version : base.talos_version;
  const bool keeps_disk = node.boot == Boot::stays && node.disk != nullptr;
  const bool is_copy = node.is_fresh_copy || (keeps_disk && !node.disk->mark.image.empty());
  const std::string& name = node.spec->name;
  node.address =
      planning.builder.add({AwaitAddress{name}, fmt::format("{} boots from the image", name)}, {node.running});
  const Step marked = mark_booted(planning, node, "gets its config");
  EtcdState others = members_but(membership.settled, name);
  node.configured =
      planning.builder.add({ApplyConfig{name, beginning.config, ConfigMode::at_once, beginning.kubernetes, talos},
                            fmt::format("{} has no machine config", name),
                            Impact::none,
                            {{"machineConfig", Existence::absent, Existence::present}},
                            node.spec->role == Role::control_plane ? &others : nullptr},
                           {node.address, marked, base.secrets, base.no_new_nodes});
  node.talos_ready = planning.builder.add(
      {AwaitTalos{name, "", is_copy},
       fmt::format("{} {}", name, is_copy ? "starts with its config" : "installs Talos and restarts")},
      {node.configured});
}

/// Waits for a node that boots from its disk. It is expected to have a config only if Kubernetes or the marks say so,
/// or if it has just run.
void wake_up(const Planning& planning, NodePlan& node) {
  const std::string& name = node.spec->name;
  node.address = planning.builder.add({AwaitAddress{name}, fmt::format("{} starts", name)}, {node.running});
  bool is_etcd_node = node.spec->role == Role::control_plane && planning.phase != EtcdPhase::never_bootstrapped &&
                      planning.phase != EtcdPhase::unknown;
  if (node.kubernetes != nullptr || is_etcd_node || has_config(node)) {
    node.talos_ready = planning.builder.add({AwaitTalos{name}, fmt::format("{} starts", name)}, {node.address});
  } else {
    planning.builder.unknown(System::talos, fmt::format("tbx can check {} only after it has started", name));
  }
}

void await_silent(const Planning& planning, NodePlan& node, const std::string& reason) {
  const std::string& name = node.spec->name;
  planning.builder.unknown(System::talos, reason.empty() ? fmt::format("{} does not answer", name) : reason);
  if (planning.found.talos_presence != Presence::unknown) {
    node.address = planning.builder.add({AwaitAddress{name}, fmt::format("{} runs, but does not answer yet", name)},
                                        {node.running});
  }
}

/// On the cluster's own switch the host finds a node that has lost its way out, as when the Default Switch moved while
/// the node ran: such a node can't pull images.
void await_way_out(const Planning& planning, const NodePlan& node) {
  if (answers(node) && node.machine->is_silent && !node.machine->mark.own_mac.empty()) {
    planning.builder.add({AwaitAddress{node.spec->name},
                          fmt::format("{} has no address from DHCP, so it can't reach the internet", node.spec->name)});
  }
}

/// How the running config differs from the wanted one. Empty if a difference can't be changed in an existing cluster.
std::vector<Change> changes_to_make(const Planning& planning, const NodePlan& node, const Config& config) {
  std::vector<Change> changes = config_changes(node.spec->role, node.talos->config, config);
  auto moves_a_network = [](const Change& change) { return change.kind == ChangeKind::cluster_subnet; };
  bool is_refused = planning.phase == EtcdPhase::living && std::ranges::any_of(changes, moves_a_network);
  return is_refused ? std::vector<Change>{} : changes;
}

bool any_needs_reboot(const std::vector<Change>& changes) {
  return std::ranges::any_of(changes, [](const Change& change) { return needs_reboot(change.field); });
}

std::string difference_text(const NodePlan& node, const std::vector<Change>& changes) {
  return fmt::format("machine config of {} differs in {} field{}", node.spec->name, changes.size(),
                     changes.size() == 1 ? "" : "s");
}

void change_config(const Planning& planning, const Membership& membership, const Nodes& nodes, NodePlan& node,
                   const Config& config) {
  std::vector<Change> changes = changes_to_make(planning, node, config);
  bool reboots = any_needs_reboot(changes);
  if (changes.empty() || (reboots && !may_be_stopped(planning, nodes, node))) {
    return;
  }
  if (change_for_newer_talos(changes, node.talos->version) != nullptr) {
    node.late_config = config;
    return;
  }
  const std::string& name = node.spec->name;
  std::string reason = difference_text(node, changes);
  ApplyConfig apply{name, config, reboots ? ConfigMode::reboot : ConfigMode::at_once};
  if (reboots && !planning.builder.why_refused(apply, &membership.settled)) {
    node.drained = plan_drain(planning, nodes, node, reason);
    node.led = plan_hand_over(planning, membership, node, reason, node.drained);
  }
  node.configured = planning.builder.add(
      {std::move(apply), reason, reboots ? Impact::restart : Impact::in_place, changes, &membership.settled},
      {node.drained, node.led});
  if (reboots) {
    node.disturbed = node.drained.exists() ? node.drained : (node.led.exists() ? node.led : node.configured);
    node.talos_ready = planning.builder.add({AwaitTalos{name}, fmt::format("{} restarts with its new config", name)},
                                            {node.configured});
  }
}

/// Changes the config of a machine before it is stopped for another change, so that one restart is enough for both.
void change_config_before_stop(const Planning& planning, const Membership& membership, NodePlan& node,
                               const Config& config) {
  bool is_running =
      node.talos != nullptr && node.talos->presence == Presence::present && node.talos->stage == TalosStage::running;
  if (!node.stopped.exists() || !is_running || planning.builder.is_refused(node.stopped)) {
    return;
  }
  std::vector<Change> changes = changes_to_make(planning, node, config);
  if (changes.empty() || change_for_newer_talos(changes, node.talos->version) != nullptr) {
    return;
  }
  ConfigMode mode = any_needs_reboot(changes) ? ConfigMode::staged : ConfigMode::at_once;
  Step configured = planning.builder.add({ApplyConfig{node.spec->name, config, mode}, difference_text(node, changes),
                                          Impact::in_place, changes, &membership.settled},
                                         {node.drained, node.led});
  planning.builder.order(configured, node.stopped);
}

/// Whether the new config sets a boot timeout. Without a reachable time server, Talos can't boot to the end without it:
/// see boot_timeout_beside().
bool gets_boot_timeout(const Planning& planning, const NodePlan& node, const Config& config) {
  return node.talos->stage == TalosStage::booting &&
         std::ranges::any_of(changes_to_make(planning, node, config),
                             [](const Change& change) { return change.kind == ChangeKind::boot_timeout; });
}

void plan_running(const Planning& planning, const Foundation& base, const Membership& membership, const Nodes& nodes,
                  NodePlan& node, const Beginning& beginning) {
  const Config& config = beginning.config;
  const std::string& name = node.spec->name;
  const TalosNode* talos = node.talos;
  if (!answers(node) && node.is_fresh_copy) {
    configure_blank(planning, base, membership, node, beginning);
    return;
  }
  if (!answers(node)) {
    await_silent(planning, node, talos == nullptr ? "" : talos->reason);
    return;
  }
  if (talos->stage == TalosStage::maintenance) {
    configure_blank(planning, base, membership, node, beginning);
    return;
  }
  mark_booted(planning, node, "already has a machine config that tbx did not write");
  // Without etcd a control plane never finishes booting, but its config can still be read and changed.
  bool waits_for_etcd = talos->stage == TalosStage::booting && node.spec->role == Role::control_plane &&
                        (planning.phase == EtcdPhase::never_bootstrapped || planning.phase == EtcdPhase::lost ||
                         membership.quorum_lost.exists());
  const bool may_wait_for_time = gets_boot_timeout(planning, node, config);
  if (talos->stage != TalosStage::running && !waits_for_etcd && !waits_for_image_cache(node, config) &&
      !may_wait_for_time) {
    node.talos_ready = planning.builder.add({AwaitTalos{name}, fmt::format("Talos on {} is not running yet", name)});
    return;
  }
  change_config(planning, membership, nodes, node, config);
  if (may_wait_for_time && !node.talos_ready.exists()) {
    node.talos_ready =
        planning.builder.add({AwaitTalos{name}, fmt::format("{} continues to boot", name)}, {node.configured});
  }
}

}  // namespace

void plan_talos(const Planning& planning, const Foundation& base, const Membership& membership, Nodes& nodes) {
  const ConfigFacts facts = config_facts(planning.wanted, planning.found, planning.network);
  WantedConfigs configs(planning.wanted, facts);
  const std::string kubernetes = kubernetes_for_new_nodes(planning);
  const bool is_upgraded_before = membership.joins_come_last && !base.kubernetes_after_upgrade.empty() &&
                                  may_be_upgraded(planning, membership, nodes);
  for (NodePlan& node : nodes) {
    const bool joins_last = is_upgraded_before && node.spec->role == Role::control_plane;
    // If the file names no release, each node keeps its own: nodes may run different ones.
    const bool keeps_own = (planning.wanted.talos_version_from != VersionFrom::file && runs(node)) ||
                           waits_with_older_release(node, planning.wanted.talos_version);
    Config config = configs.of(*node.spec, keeps_own ? node.talos->version : planning.wanted.talos_version);
    turn_image_cache_on(node, config);
    const Beginning beginning{config, joins_last ? base.kubernetes_after_upgrade : kubernetes};
    switch (node.boot) {
      case Boot::blank:
        configure_blank(planning, base, membership, node, beginning);
        break;
      case Boot::restarts:
        change_config_before_stop(planning, membership, node, config);
        wake_up(planning, node);
        break;
      case Boot::stays:
        plan_running(planning, base, membership, nodes, node, beginning);
        await_way_out(planning, node);
        break;
      case Boot::never:
        break;
    }
  }
}

void plan_late_configs(const Planning& planning, const Membership& membership, const std::vector<HopPlan>& hops,
                       const Nodes& nodes) {
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const NodePlan& node = nodes[i];
    if (node.late_config.empty()) continue;
    Step upgraded;
    for (const HopPlan& hop : hops) {
      const auto turn = std::ranges::find(hop.turns, i, &UpgradeTurn::node);
      if (turn != hop.turns.end()) upgraded = turn->end;
    }
    const std::vector<Change> changes = changes_to_make(planning, node, node.late_config);
    ApplyConfig apply{node.spec->name, node.late_config, ConfigMode::at_once};
    if (!upgraded.exists()) {
      const std::string& field = change_for_newer_talos(changes, node.talos->version)->field;
      planning.builder.refuse(
          std::move(apply),
          {"no-change-yet",
           fmt::format("{} needs Talos 1.{} or newer, and {} runs {}: set talos.version to a newer release", field,
                       first_talos_with(field), node.spec->name, node.talos->version)});
    } else if (!any_needs_reboot(changes)) {
      // A config that restarts the node is left to the next round, when the node has its new Talos.
      planning.builder.add(
          {std::move(apply), difference_text(node, changes), Impact::in_place, changes, &membership.settled},
          {upgraded});
    }
  }
}

}  // namespace tbx
