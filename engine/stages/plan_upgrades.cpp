// Upgrades of Talos and Kubernetes: hop by hop, node by node, verified by the release that runs afterwards.
#include <algorithm>

#include <fmt/format.h>

#include "engine/configs/machine_config.h"
#include "engine/facts/ownership.h"
#include "engine/rules/upgrade_path.h"
#include "engine/stages/planning.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

/// Drain, hand over, upgrade, and wait until everything on the node is back.
UpgradeTurn upgrade_node(const Planning& planning, const Membership& membership, const Nodes& nodes,
                         const EtcdState& etcd, std::size_t index, const std::string& from, const std::string& to) {
  const NodePlan& node = nodes[index];
  const std::string& name = node.spec->name;
  PlanBuilder& builder = planning.builder;
  std::string reason = from == to ? fmt::format("{} runs a different Talos schematic than the one in the file", name)
                                  : fmt::format("{} runs Talos {}", name, from);
  UpgradeTalos upgrade{name, from, to, installer_image(planning.wanted, to)};
  Step drained;
  Step led;
  if (!builder.why_refused(upgrade, &etcd)) {
    drained = plan_drain(planning, nodes, node, reason);
    led = plan_hand_over(planning, membership, node, reason, drained);
  }
  Step upgraded = builder.add({std::move(upgrade),
                               reason,
                               Impact::restart,
                               {from == to ? Change{"talos.schematic", node.talos->schematic, planning.wanted.schematic}
                                           : Change{"talos.version", from, to}},
                               &etcd},
                              {drained, led});
  Step last = builder.add({AwaitTalos{name, to}, fmt::format("{} restarts with Talos {}", name, to)}, {upgraded});
  if (node.spec->role == Role::control_plane) {
    last = builder.add({AwaitEtcdMember{name}, fmt::format("the etcd member on {} is starting again", name)}, {last});
  }
  last = builder.add({AwaitNode{name}, fmt::format("Node {} restarts", name)}, {last});
  if (drained.exists()) {
    last = builder.add({UncordonNode{name}, fmt::format("Node {} was drained for the change", name), Impact::in_place},
                       {last});
  }
  return {index, drained.exists() ? drained : (led.exists() ? led : upgraded), last};
}

/// The state before an upgrade to the next release: what the nodes run then, and which control planes have left.
struct Underway {
  std::vector<std::string> versions;  ///< of Talos, by node; empty: it does not run, or is made anew
  EtcdState when_left;                ///< etcd once those that go have gone
  bool have_left = false;
};

const EtcdState& membership_by_then(const Membership& membership, const Underway& underway) {
  return underway.have_left ? underway.when_left : membership.settled;
}

/// Whether at least one node will be upgraded to this release. Rules may refuse some, and workers wait for control
/// planes.
bool is_begun(const Planning& planning, const Nodes& nodes, const std::vector<std::string>& versions,
              const std::string& to, const EtcdState& etcd) {
  const std::string image = installer_image(planning.wanted, to);
  bool any_waits = false;
  bool any_worker = false;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const bool is_behind = !versions[i].empty() && is_older(versions[i], to);
    const bool is_control_plane = nodes[i].spec->role == Role::control_plane;
    if (is_behind && !planning.builder.why_refused(UpgradeTalos{nodes[i].spec->name, versions[i], to, image}, &etcd)) {
      if (is_control_plane) return true;
      any_worker = true;
    }
    any_waits = any_waits || (is_behind && is_control_plane);
  }
  return any_worker && !any_waits;
}

HopPlan plan_talos_hop(const Planning& planning, const Membership& membership, const Nodes& nodes,
                       const UpgradeHop& hop, Underway& underway) {
  std::vector<std::string>& versions = underway.versions;
  const EtcdState& etcd = membership_by_then(membership, underway);
  const auto is_behind = [&](std::size_t i) { return !versions[i].empty() && is_older(versions[i], hop.to); };
  HopPlan planned;
  if (is_begun(planning, nodes, versions, hop.to, etcd)) {
    planned.snapshot =
        plan_snapshot(planning, planning.wanted.name, fmt::format("backup before the upgrade to Talos {}", hop.to));
  }
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (is_behind(i)) {
      planned.turns.push_back(upgrade_node(planning, membership, nodes, etcd, i, versions[i], hop.to));
      versions[i] = hop.to;
    }
  }
  return planned;
}

/// The Talos of each node after the earlier upgrades of this plan, without nodes that are removed before.
TalosReleases releases_by_then(const Planning& planning, const Nodes& nodes, const Underway& underway) {
  TalosReleases releases;
  for (const auto& [node, talos] : planning.found.talos) {
    bool is_gone =
        wanted_node(planning.wanted, node) == nullptr && (underway.have_left || !is_control_plane(planning.ours, node));
    releases.emplace(node, is_gone ? "" : talos.version);
  }
  for (std::size_t i = 0; i < underway.versions.size(); ++i) {
    releases[nodes[i].spec->name] = underway.versions[i];
  }
  return releases;
}

/// Whether control planes that the file no longer names must leave before this upgrade, since their Talos does not
/// support it. Else they stay as long as possible: with more members, etcd tolerates restarts better.
bool must_have_left(const Planning& planning, const UpgradeHop& hop) {
  return std::ranges::any_of(planning.found.talos, [&](const auto& each) {
    const auto& [node, talos] = each;
    return is_control_plane(planning.ours, node) && wanted_node(planning.wanted, node) == nullptr &&
           !talos.version.empty() && !takes_kubernetes(talos.version, hop.to);
  });
}

HopPlan plan_kubernetes_hop(const Planning& planning, const Membership& membership, const Nodes& nodes,
                            const UpgradeHop& hop, bool is_last, Underway& underway) {
  HopPlan planned;
  underway.have_left =
      underway.have_left || (!membership.joins_come_last && (is_last || must_have_left(planning, hop)));
  planned.comes_after_departures = underway.have_left;
  TalosReleases releases = releases_by_then(planning, nodes, underway);
  UpgradeKubernetes upgrade{planning.wanted.name, hop.from, hop.to};
  if (!planning.builder.why_refused(upgrade, nullptr, &releases)) {
    planned.snapshot = plan_snapshot(planning, planning.wanted.name,
                                     fmt::format("backup before the upgrade to Kubernetes {}", hop.to));
  }
  planned.cluster = planning.builder.add(
      {std::move(upgrade),
       fmt::format(
           "the cluster runs Kubernetes {}; the control plane's components and the kubelets restart node by node",
           hop.from),
       Impact::disruptive,
       {{"kubernetes.version", hop.from, hop.to}},
       nullptr,
       &releases});
  return planned;
}

/// A new schematic is installed like an upgrade to the same release. Without turns: every node has the schematic.
HopPlan plan_schematics(const Planning& planning, const Membership& membership, const Nodes& nodes,
                        const Underway& underway) {
  const std::vector<std::string>& versions = underway.versions;
  HopPlan planned;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const NodePlan& node = nodes[i];
    bool was_upgraded = versions[i] != (runs(node) ? node.talos->version : "");
    if (!versions[i].empty() && !was_upgraded && !planning.wanted.schematic.empty() &&
        node.talos->schematic != planning.wanted.schematic) {
      planned.turns.push_back(upgrade_node(planning, membership, nodes, membership_by_then(membership, underway), i,
                                           versions[i], versions[i]));
    }
  }
  return planned;
}

Op refused_op(const Planning& planning, const ReleaseWay& way) {
  const Releases& running = way.running;
  if (running.talos != planning.wanted.talos_version) {
    return UpgradeTalos{planning.wanted.name, running.talos, planning.wanted.talos_version, ""};
  }
  return UpgradeKubernetes{planning.wanted.name, running.kubernetes, planning.wanted.kubernetes_version};
}

/// Counts an unhealthy member as healthy if this plan restarts it and waits for it.
void count_those_waited_for(Membership& membership, const Nodes& nodes) {
  EtcdState& etcd = membership.settled;
  for (const NodePlan& node : nodes) {
    auto member = std::ranges::find(etcd.members, node.spec->name, &EtcdMember::node);
    if (etcd.has_leader && node.member.exists() && member != etcd.members.end()) {
      member->healthy = true;
      member->learner = false;
    }
  }
}

}  // namespace

bool may_be_upgraded(const Planning& planning, const Membership& membership, const Nodes& nodes) {
  bool all_known = std::ranges::all_of(
      nodes, [](const NodePlan& node) { return node.machine == nullptr || node.boot == Boot::blank || runs(node); });
  return all_known && planning.found.kubernetes.presence == Presence::present && !membership.quorum_lost.exists() &&
         planning.found.etcd.alarms.empty();
}

std::vector<HopPlan> plan_upgrades(const Planning& planning, const ReleaseWay& way, Membership& membership,
                                   const Nodes& nodes) {
  std::vector<HopPlan> hops;
  if (way.running.talos.empty() || !may_be_upgraded(planning, membership, nodes)) {
    return hops;
  }
  if (way.refusal) {
    planning.builder.refuse(refused_op(planning, way), *way.refusal);
    return hops;
  }
  count_those_waited_for(membership, nodes);
  Underway underway{{}, settled_when_left(planning, membership, nodes), membership.departures_come_first};
  std::ranges::transform(nodes, std::back_inserter(underway.versions), [&](const NodePlan& node) {
    return runs(node) ? node.talos->version : node.boot == Boot::blank ? way.for_new_nodes : std::string();
  });
  for (const UpgradeHop& hop : way.hops) {
    const bool is_last = &hop == &way.hops.back();
    hops.push_back(hop.what == UpgradeHop::What::talos
                       ? plan_talos_hop(planning, membership, nodes, hop, underway)
                       : plan_kubernetes_hop(planning, membership, nodes, hop, is_last, underway));
  }
  if (HopPlan schematics = plan_schematics(planning, membership, nodes, underway); !schematics.turns.empty()) {
    hops.push_back(std::move(schematics));
  }
  return hops;
}

}  // namespace tbx
