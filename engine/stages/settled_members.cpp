#include "engine/stages/settled_members.h"

#include <algorithm>

#include "engine/rules/etcd_quorum.h"

namespace tbx {

namespace {

/// Whether the rules allow replacing this node, whose disk is gone or which the user asked to replace.
bool may_be_made_anew(const Planning& planning, const Membership& membership, const NodePlan& node) {
  const std::string& name = node.spec->name;
  EtcdState left = membership.now;
  const EtcdMember* member = member_of(left, name);
  if (member != nullptr && planning.builder.why_refused(RemoveEtcdMember{name, member->id}, &left)) {
    return false;
  }
  std::erase_if(left.members, [&](const EtcdMember& each) { return each.node == name; });
  return !planning.builder.why_refused(DeleteMachine{name, node.machine->id, node.is_replaced}, &left);
}

/// Whether the node's VM exists with its disk, or may be created.
bool may_come(const Planning& planning, const Foundation& base, const Membership& membership, const NodePlan& node) {
  if (node.machine == nullptr) {
    return !base.no_new_nodes.exists() && !planning.builder.why_refused(creation_of(planning, base, node));
  }
  return node.disk != nullptr || may_be_made_anew(planning, membership, node);
}

/// Whether a control plane that is not a member will join. If its VM runs but does not answer, only a planned restart
/// gives reason to expect that.
bool will_join(const Planning& planning, const Foundation& base, const Membership& membership, const NodePlan& node) {
  if (node.machine == nullptr || node.disk == nullptr) {
    return may_come(planning, base, membership, node);
  }
  if (node.is_replaced && may_be_made_anew(planning, membership, node)) {
    return true;
  }
  // If a rule forbids the node's replacement, the plan neither starts nor changes the node.
  if (node.machine->power != Power::running) {
    return !node.is_replaced;
  }
  return answers(node) || (!node.is_replaced && is_to_be_off(planning, node));
}

/// Whether a member that is unhealthy now will recover.
bool comes_back(const Planning& planning, const Foundation& base, const Membership& membership, const NodePlan& node) {
  if (node.machine == nullptr || node.disk == nullptr) {
    return may_come(planning, base, membership, node);
  }
  if (node.machine->power != Power::running) {
    return !node.is_replaced || may_be_made_anew(planning, membership, node);
  }
  return node.talos != nullptr && node.talos->presence == Presence::present && node.talos->stage != TalosStage::running;
}

/// For an etcd without a quorum: predicts whether the running members and those that the plan starts restore it.
void foresee_quorum(const Planning& planning, EtcdState& settled) {
  for (EtcdMember& member : settled.members) {
    const Machine* machine = planning.ours.machine(member.node);
    bool runs = machine != nullptr && machine->power == Power::running && has_data(planning, member.node);
    member.healthy = member.healthy || runs || wakes_up(planning, member.node);
  }
  VoterCount count = count_voters(settled);
  settled.has_leader = count.healthy >= quorum_of(count.voters);
}

/// Predicts etcd after all wanted members have joined and the starting members are healthy.
EtcdState settled_membership(const Planning& planning, const Foundation& base, const Membership& membership,
                             const Nodes& nodes) {
  EtcdState settled = membership.now;
  if (settled.presence != Presence::present || membership.quorum_lost.exists()) {
    return settled;
  }
  if (!settled.has_leader) {
    foresee_quorum(planning, settled);
  }
  for (const NodePlan& node : nodes) {
    if (node.spec->role != Role::control_plane) {
      continue;
    }
    auto member = std::ranges::find(settled.members, node.spec->name, &EtcdMember::node);
    if (member == settled.members.end()) {
      if (will_join(planning, base, membership, node)) {
        settled.members.push_back({.id = "", .node = node.spec->name, .healthy = true});
      }
    } else if (comes_back(planning, base, membership, node) || (member->learner && node.disk != nullptr)) {
      member->healthy = true;
      member->learner = false;
    }
  }
  return settled;
}

/// Whether this control plane is replaced: it stays in the cluster, but leaves etcd for a while.
bool is_made_anew(const NodePlan& node) {
  return node.spec->role == Role::control_plane && node.machine != nullptr &&
         (node.is_replaced || node.disk == nullptr);
}

/// Whether the member leaves: the file no longer names its VM, and no rule objects. `left` holds the members that
/// remain at that point.
bool is_leaving(const Planning& planning, const Nodes& nodes, const EtcdState& left, const EtcdMember& member) {
  if (node_named(nodes, member.node) != nullptr || !planning.kubernetes_known() ||
      planning.ours.machine(member.node) == nullptr) {
    return false;
  }
  Op leave = member.healthy && !member.learner ? Op{LeaveEtcd{member.node, member.id}}
                                               : Op{RemoveEtcdMember{member.node, member.id}};
  return !planning.builder.why_refused(leave, &left);
}

/// Removes the leaving members one by one from `left` and `settled`, and returns whether there were any. `voting`
/// selects the healthy voters if true, and all other members if false.
bool take_out(const Planning& planning, const Nodes& nodes, bool voting, EtcdState& left, EtcdState& settled) {
  std::vector<EtcdMember> members = left.members;
  bool any = false;
  for (const EtcdMember& member : members) {
    if ((member.healthy && !member.learner) == voting && is_leaving(planning, nodes, left, member)) {
      auto is_it = [&](const EtcdMember& each) { return each.id == member.id && !each.id.empty(); };
      std::erase_if(left.members, is_it);
      std::erase_if(settled.members, is_it);
      any = true;
    }
  }
  return any;
}

/// A single member may restart, but an etcd of two can spare neither. So the restarts come before the second member
/// joins.
void let_joins_come_last(const Planning& planning, Membership& membership, const Nodes& nodes) {
  // A node that has its config joins by itself at any time. Without a leader, members that are off are not listed.
  auto joins = [&](const EtcdMember& member) {
    const NodePlan* node = member.id.empty() ? node_named(nodes, member.node) : nullptr;
    return node != nullptr && !has_config(*node) && !wakes_up(planning, member.node);
  };
  EtcdState before_joins = membership.settled;
  std::erase_if(before_joins.members, joins);
  bool tolerates_none = count_voters(membership.settled).voters == 2 && count_voters(before_joins).voters == 1;
  if (membership.settled.has_leader && tolerates_none) {
    membership.joins_come_last = true;
    membership.settled = std::move(before_joins);
  }
}

/// Unhealthy members that leave are removed before any join or restart. Healthy ones go first too, if no member could
/// restart while they still count.
void let_departures_come_first(const Planning& planning, Membership& membership, const Nodes& nodes) {
  EtcdState left = membership.now;
  take_out(planning, nodes, false, left, membership.settled);
  VoterCount count = count_voters(membership.settled);
  bool tolerates_none = count.voters > 1 && count.healthy - 1 < quorum_of(count.voters);
  if (tolerates_none && std::ranges::none_of(nodes, is_made_anew)) {
    membership.departures_come_first = take_out(planning, nodes, true, left, membership.settled);
  }
}

}  // namespace

const NodePlan* node_named(const Nodes& nodes, const std::string& name) {
  auto place = std::ranges::find(nodes, name, [](const NodePlan& node) { return node.spec->name; });
  return place == nodes.end() ? nullptr : &*place;
}

bool holds_our_data(const Planning& planning, const Disk* disk) {
  return disk != nullptr && disk->was_booted && planning.ours.is_ours(*disk);
}

bool has_data(const Planning& planning, const std::string& node) {
  const TalosNode* talos = talos_node(planning.found, node);
  if (talos != nullptr && talos->presence == Presence::present && talos->etcd_data == Presence::absent) {
    return false;
  }
  return holds_our_data(planning, planning.ours.disk(node));
}

bool wakes_up(const Planning& planning, const std::string& node) {
  if (tells_of_all_members(planning.found.etcd) && member_of(planning.found.etcd, node) == nullptr) {
    return false;
  }
  const Machine* machine = planning.ours.machine(node);
  const TalosNode* talos = talos_node(planning.found, node);
  bool boots = talos != nullptr && talos->presence == Presence::present && talos->stage != TalosStage::running;
  return has_data(planning, node) && (machine == nullptr || machine->power != Power::running || boots);
}

void settle(const Planning& planning, const Foundation& base, const Nodes& nodes, Membership& membership) {
  membership.settled = settled_membership(planning, base, membership, nodes);
  let_joins_come_last(planning, membership, nodes);
  let_departures_come_first(planning, membership, nodes);
}

EtcdState settled_when_left(const Planning& planning, const Membership& membership, const Nodes& nodes) {
  EtcdState left = membership.now;
  EtcdState settled = membership.settled;
  take_out(planning, nodes, true, left, settled);
  return settled;
}

}  // namespace tbx
