// Removes etcd members whose machine is gone, and starts those that etcd needs for a quorum.
#include <algorithm>

#include <fmt/format.h>

#include "engine/rules/etcd_quorum.h"
#include "engine/rules/lost_quorum.h"
#include "engine/rules/membership_rules.h"
#include "engine/stages/planning.h"
#include "engine/stages/settled_members.h"
#include "specs/base/text_layout.h"

namespace tbx {

namespace {

/// A control plane whose machine is gone gets a new one around its old disk, unless the other members keep etcd's data.
void decide_over_data(const Planning& planning, Nodes& nodes) {
  const Asked asked = planning.builder.question(planning.found.etcd);
  for (NodePlan& node : nodes) {
    bool is_orphan =
        node.spec->role == Role::control_plane && node.machine == nullptr && holds_our_data(planning, node.disk);
    node.gives_up_data =
        is_orphan && !is_protected(planning.ours, node.spec->name) && !why_not_give_up_data(asked, *node.disk);
  }
}

/// Whether a newer member with the same host name has the vote: the node was replaced, and its old member stayed.
bool is_superseded(const Planning& planning, const EtcdMember& member) {
  return std::ranges::any_of(planning.found.etcd.members, [&](const EtcdMember& other) {
    return other.id != member.id && other.node == member.node && other.healthy && !other.learner;
  });
}

/// Whether the member's machine is known to be gone for good. Not if the member answers, if another VM has its name, or
/// if a VM with its mark was renamed.
bool is_dead(const Planning& planning, const Nodes& nodes, const EtcdMember& member) {
  bool may_be_ours = is_control_plane(planning.ours, member.node) && planning.ours.foreign(member.node) == nullptr &&
                     planning.ours.renamed(member.node) == nullptr;
  if (member.healthy || !may_be_ours) {
    return false;
  }
  if (planning.ours.machine(member.node) != nullptr) {
    return is_superseded(planning, member);
  }
  if (has_address_of_others(planning.network.subnet, member.peer_address)) {
    return false;
  }
  const NodePlan* node = node_named(nodes, member.node);
  return !holds_our_data(planning, planning.ours.disk(member.node)) || node == nullptr || node->gives_up_data;
}

/// Whether a member without a name is stale: it never started, and each control plane already has a member of its own.
bool is_unclaimed(const Planning& planning, const EtcdMember& member) {
  if (!member.node.empty()) {
    return false;
  }
  return std::ranges::all_of(planning.found.host.machines, [&](const Machine& machine) {
    return !is_control_plane(planning.wanted, machine) || !planning.ours.is_ours(machine) ||
           member_of(planning.found.etcd, machine.name) != nullptr;
  });
}

void remove_dead_members(const Planning& planning, Membership& membership, const Nodes& nodes) {
  for (const EtcdMember& member : planning.found.etcd.members) {
    bool is_named = !member.node.empty();
    if (is_named ? !is_dead(planning, nodes, member) : !is_unclaimed(planning, member)) {
      continue;
    }
    std::string what = is_named ? member.node : "member " + member.id;
    std::string reason =
        !is_named ? fmt::format("etcd's {} never started, and belongs to no VM", what)
        : is_superseded(planning, member)
            ? fmt::format("etcd's member {} on {} is outdated: a newer member on this node has replaced it", member.id,
                          what)
            : fmt::format("the VM of etcd's {} {} is gone", member.learner ? "learner" : "member", what);
    Step removed =
        plan_member_removal(planning, membership, member, reason, member_removal_of(membership, member.node));
    if (!planning.builder.is_refused(removed)) {
      const std::string& target = is_named ? member.node : member.id;
      planning.builder.order(plan_snapshot(planning, target, fmt::format("backup before {} is removed", what)),
                             removed);
    }
    membership.removed[member.node] = removed;
  }
}

/// Control planes that the file no longer names. Their members count until they have left, and they need a quorum to
/// leave.
std::vector<const Machine*> unwanted_control_planes(const Planning& planning, const Nodes& nodes) {
  std::vector<const Machine*> machines;
  for (const Machine& machine : planning.found.host.machines) {
    if (is_control_plane(planning.wanted, machine) && node_named(nodes, machine.name) == nullptr &&
        planning.ours.is_ours(machine)) {
      machines.push_back(&machine);
    }
  }
  return machines;
}

bool any_is_woken_up(const Planning& planning, const Nodes& nodes) {
  return std::ranges::any_of(nodes,
                             [&](const NodePlan& node) {
                               return node.spec->role == Role::control_plane && wakes_up(planning, node.spec->name);
                             }) ||
         std::ranges::any_of(unwanted_control_planes(planning, nodes),
                             [&](const Machine* machine) { return wakes_up(planning, machine->name); });
}

std::vector<Step> start_for_the_quorum(const Planning& planning, const Nodes& nodes) {
  std::vector<Step> brought_back;
  for (const Machine* machine : unwanted_control_planes(planning, nodes)) {
    if (machine->power == Power::running || !wakes_up(planning, machine->name)) {
      continue;
    }
    const std::string& name = machine->name;
    Step started = planning.builder.add({StartMachine{name, machine->id},
                                         fmt::format("{0} can leave etcd only if the other members have a quorum "
                                                     "without it: start the other control planes first",
                                                     name),
                                         Impact::none,
                                         {{"power", "off", "running", ChangeKind::power}}});
    Step address = planning.builder.add({AwaitAddress{name}, fmt::format("{} starts", name)}, {started});
    Step talos = planning.builder.add({AwaitTalos{name}, fmt::format("{} starts", name)}, {address});
    brought_back.push_back(planning.builder.add(
        {AwaitEtcdMember{name}, fmt::format("the etcd member on {} is starting again", name)}, {talos}));
  }
  return brought_back;
}

/// Whether each member has another address now than the one that the other members know.
bool all_addresses_moved(const Planning& planning) {
  const EtcdState& etcd = planning.found.etcd;
  return planning.network.subnet.empty() && etcd.members.size() > 1 &&
         std::ranges::all_of(etcd.members, [&](const EtcdMember& member) {
           const TalosNode* talos = talos_node(planning.found, member.node);
           return !member.peer_address.empty() && talos != nullptr && !talos->addresses.empty() &&
                  !std::ranges::binary_search(talos->addresses, member.peer_address);
         });
}

/// Refuses to go on if etcd has no quorum and no control plane is left to start: tbx can't repair that.
/// Returns the refusal; none: etcd has a quorum, or may get one.
Step refuse_lost_quorum(const Planning& planning, const Nodes& nodes) {
  const EtcdState& etcd = planning.found.etcd;
  bool moved = all_addresses_moved(planning);
  if (etcd.presence != Presence::present || etcd.has_leader || (!moved && any_is_woken_up(planning, nodes))) {
    return {};
  }
  const Asked asked = planning.builder.question(etcd);
  // An unknown fact makes apply look again before it gives up.
  if (!moved && may_elect_a_leader(asked)) planning.builder.unknown(System::talos, "etcd has no leader now");
  std::string why = moved ? moved_addresses_text(asked) : lost_quorum_text(asked);
  return planning.builder.refuse(AwaitApi{planning.wanted.name}, {"etcd-quorum", std::move(why)});
}

void refuse_alarms(const Planning& planning) {
  const EtcdState& etcd = planning.found.etcd;
  if (etcd.presence != Presence::present || etcd.alarms.empty()) {
    return;
  }
  const std::string talosctl = talosctl_for(planning.wanted);
  planning.builder.refuse(
      AwaitApi{planning.wanted.name},
      {"etcd-alarm",
       fmt::format(
           "etcd has raised an alarm ({}): Kubernetes can't save any change until the alarm is cleared. For NOSPACE: "
           "{}",
           alarms_text(etcd),
           numbered_steps(
               {fmt::format("defragment etcd on each control plane, one at a time: {} etcd defrag", talosctl),
                fmt::format("clear the alarm: {} etcd alarm disarm", talosctl)}))});
}

/// A member that was removed can't join again with its old data. (A new member is on etcd's list before it has data.)
void refuse_removed_members(const Planning& planning, Nodes& nodes) {
  for (NodePlan& node : nodes) {
    const std::string& name = node.spec->name;
    if (!node.is_replaced && has_config(node) && node.talos->etcd_data == Presence::present &&
        member_of(planning.found.etcd, name) == nullptr) {
      node.member = planning.builder.refuse(
          AwaitEtcdMember{name},
          {"etcd-quorum", fmt::format("{0} still has the data of a member that was removed from etcd, and can't join "
                                      "with it. Replace the node: tbx apply FILE --replace {0}",
                                      name)});
    }
  }
}

}  // namespace

Membership plan_membership(const Planning& planning, const Foundation& base, Nodes& nodes) {
  const EtcdState& etcd = planning.found.etcd;
  Membership membership;
  membership.now = etcd;
  for (EtcdMember& member : membership.now.members) {
    member.leader = false;  // a leader hands over before it leaves
  }
  if (etcd.presence == Presence::present) {
    decide_over_data(planning, nodes);
    membership.quorum_lost = refuse_lost_quorum(planning, nodes);
    if (!etcd.has_leader && !membership.quorum_lost.exists()) {
      membership.brought_back = start_for_the_quorum(planning, nodes);
    }
    refuse_alarms(planning);
    if (etcd.has_leader) {
      remove_dead_members(planning, membership, nodes);
      refuse_removed_members(planning, nodes);
    }
  } else if (planning.phase == EtcdPhase::asleep) {
    membership.brought_back = start_for_the_quorum(planning, nodes);
  }
  settle(planning, base, nodes, membership);
  return membership;
}

}  // namespace tbx
