// Decides whether all nodes may be shut down, or briefly cut off from one another. membership_rules.h declares these
// rules.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "engine/rules/bootstrap_rules.h"
#include "engine/rules/identity_rules.h"
#include "engine/rules/lost_quorum.h"
#include "engine/rules/membership_rules.h"

namespace tbx {

namespace {

/// Describes the work that a shutdown would interrupt in this stage. Empty if there is none.
std::string_view unfinished_work(TalosStage stage) {
  switch (stage) {
    case TalosStage::installing:
      return "is installing Talos";
    case TalosStage::upgrading:
      return "is upgrading Talos";
    case TalosStage::resetting:
      return "is being reset";
    default:
      return {};
  }
}

/// Refuses if the node may be in the middle of a change. A node that is off never is.
Verdict is_in_no_change(const Asked& asked, const Machine& machine) {
  const TalosNode* talos = talos_node(asked.found, machine.name);
  if (machine.power != Power::running) {
    return std::nullopt;
  }
  if (talos == nullptr || talos->presence != Presence::present || talos->stage == TalosStage::unreachable) {
    return Refusal{
        "unknown-is-not-absent",
        fmt::format("{0} runs, but does not answer, so it may be in the middle of a change{1}{2}. Wait until {0} "
                    "answers, or power it off (Stop-VM {0} -TurnOff). Then run tbx stop again",
                    machine.name, talos == nullptr || talos->reason.empty() ? "" : ": ",
                    talos == nullptr ? "" : talos->reason)};
  }
  const std::string_view work = unfinished_work(talos->stage);
  return work.empty()
             ? Verdict{}
             : Refusal{"unfinished-change",
                       fmt::format("{} {}: wait until that has finished, then run tbx stop again", machine.name, work)};
}

Verdict nobody_joins_etcd(const Asked& asked) {
  const auto learner = std::ranges::find(asked.etcd.members, true, &EtcdMember::learner);
  if (learner != asked.etcd.members.end()) {
    return Refusal{
        "unfinished-change",
        fmt::format("{} is still joining etcd: run tbx apply, which waits until it has joined, then run tbx stop again",
                    learner->node.empty() ? "member " + learner->id : learner->node)};
  }
  if (hides_its_members(asked)) {
    return Refusal{"unknown-is-not-absent",
                   fmt::format("etcd's members can't be listed, so a control plane may still be joining{}{}",
                               asked.etcd.reason.empty() ? "" : ": ", asked.etcd.reason)};
  }
  return std::nullopt;
}

/// The Default Switch gives all nodes other addresses when Windows restarts.
Verdict members_find_one_another(const Asked& asked) {
  const bool have_addresses_for_life = std::ranges::none_of(asked.etcd.members, [&](const EtcdMember& member) {
    const Machine* machine = asked.ours.machine(member.node);
    return machine != nullptr && machine->mark.node_address.empty();
  });
  if (have_addresses_for_life || asked.etcd.members.size() < 2 ||
      asked.wanted.hyperv.switch_name != HypervSpec{}.switch_name) {
    return std::nullopt;
  }
  return Refusal{
      "etcd-quorum",
      fmt::format("the {} control planes have no fixed addresses (network.nodeSubnet is none), and the Default Switch "
                  "gives out new ones when Windows restarts: the members of etcd could no longer reach each "
                  "other. Keep the VMs running, or scale to one control plane first",
                  asked.etcd.members.size())};
}

/// Only Cilium is known to keep working when the node addresses move to another card; other networks are untested. A
/// single node is safe, because its pods need no network between nodes.
Verdict pods_follow(const Asked& asked, const ConnectNodes& op) {
  const auto is_ours = [&](const Machine& machine) { return asked.ours.is_ours(machine); };
  if (asked.wanted.nodes.size() == 1 && std::ranges::count_if(asked.found.host.machines, is_ours) == 1) {
    return std::nullopt;
  }
  const HelmState& helm = asked.found.helm;
  const auto is_cilium = [](const Release& release) { return release.ours && release.chart == "cilium"; };
  if (helm.presence != Presence::present) {
    return Refusal{
        "unknown-is-not-absent",
        fmt::format(
            "tbx could not check which network the pods use, so it leaves the nodes on their present switch{}{}",
            helm.reason.empty() ? "" : ": ", helm.reason)};
  }
  if (std::ranges::any_of(helm.releases, is_cilium)) {
    return std::nullopt;
  }
  return Refusal{
      "no-change-yet",
      fmt::format("a cluster with more than one node can move to another switch only if its pod network is Cilium, and "
                  "this cluster does not use Cilium: set network.ownSwitch to {}, or create a new cluster",
                  !op.is_own)};
}

Verdict can_be_reached_there(const Asked& asked, const ConnectNodes& op) {
  const HostState& host = asked.found.host;
  const bool have_addresses = std::ranges::none_of(host.machines, [&](const Machine& machine) {
    return asked.ours.is_ours(machine) && machine.mark.node_address.empty();
  });
  if (!have_addresses) {
    return Refusal{
        "no-change-yet",
        "network.ownSwitch needs nodes with fixed addresses, but not all nodes of this cluster have one. Set "
        "network.ownSwitch to false, or create a new cluster from a file without the line \"nodeSubnet: none\""};
  }
  if (!host.own_switch.subnet.empty() || host.administrator != Presence::absent) {
    return std::nullopt;
  }
  return Refusal{"needs-administrator",
                 fmt::format("the nodes move to the switch {} only when this computer has an address there, and only "
                             "an administrator can give it one: run tbx apply once in a PowerShell that was started "
                             "as administrator. Until then the cluster works as before",
                             op.switch_name)};
}

/// etcd has no leader for some seconds while the nodes move, so everything else must be healthy first.
Verdict all_are_at_rest(const Asked& asked, const ConnectNodes& op) {
  const auto wait_for = [&](const std::string& what) {
    return Refusal{"unfinished-change", fmt::format("{}, and the nodes can move to the switch {} only while all nodes "
                                                    "are healthy. When they are, run tbx apply again",
                                                    what, op.switch_name)};
  };
  for (const Machine& machine : asked.found.host.machines) {
    if (!asked.ours.is_ours(machine)) continue;
    const TalosNode* talos = talos_node(asked.found, machine.name);
    // The look may skip the Talos of a node that the file no longer names.
    const bool is_asked = wanted_node(asked.wanted, machine.name) != nullptr;
    const bool runs = talos != nullptr && talos->presence == Presence::present && talos->stage == TalosStage::running;
    if (machine.power != Power::running || (is_asked && !runs)) {
      return wait_for(fmt::format("{} is not running yet", machine.name));
    }
  }
  if (asked.etcd.presence != Presence::present || asked.etcd.members.empty()) {
    return wait_for("etcd's members can't be listed");
  }
  const auto is_unwell = [](const EtcdMember& member) { return !member.healthy || member.learner; };
  const auto unwell = std::ranges::find_if(asked.etcd.members, is_unwell);
  return unwell == asked.etcd.members.end()
             ? Verdict{}
             : wait_for(fmt::format("the etcd member on {} is not healthy yet", unwell->node));
}

}  // namespace

bool hides_its_members(const Asked& asked) {
  const EtcdPhase phase = etcd_phase(asked.ours);
  // Nobody can join an etcd without a quorum, such as after an interrupted start.
  return (phase == EtcdPhase::asleep || phase == EtcdPhase::unknown) && may_elect_a_leader(asked);
}

Verdict why_not_sleep(const Asked& asked) {
  // The cluster is already marked as asleep, so an interrupted stop may continue.
  if (is_asleep(asked.ours)) {
    return std::nullopt;
  }
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  for (const Machine& machine : asked.found.host.machines) {
    if (auto verdict = asked.ours.is_ours(machine) ? is_in_no_change(asked, machine) : Verdict{}) {
      return verdict;
    }
  }
  const Verdict verdict = nobody_joins_etcd(asked);
  return verdict ? verdict : members_find_one_another(asked);
}

Verdict why_not_connect_nodes(const Asked& asked, const ConnectNodes& op) {
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  // An interrupted move must continue: the nodes can't reach one another until all are on one switch.
  if (sides_of(asked.ours).are_apart()) {
    return std::nullopt;
  }
  if (auto verdict = op.is_own ? can_be_reached_there(asked, op) : Verdict{}) {
    return verdict;
  }
  const Verdict verdict = pods_follow(asked, op);
  return verdict ? verdict : all_are_at_rest(asked, op);
}

}  // namespace tbx
