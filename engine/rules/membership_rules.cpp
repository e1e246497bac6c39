#include "engine/rules/membership_rules.h"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/facts/ownership.h"
#include "engine/rules/etcd_quorum.h"
#include "engine/rules/identity_rules.h"
#include "engine/rules/lost_quorum.h"

namespace tbx {

namespace {

constexpr const char* quorum_rule = "etcd-quorum";

/// Without copies that have another name: a copy is no control plane.
int our_control_planes(const Asked& asked) {
  return static_cast<int>(std::ranges::count_if(asked.found.host.machines, [&](const Machine& machine) {
    return is_control_plane(asked.wanted, machine) && machine.mark.node == machine.name && asked.ours.is_ours(machine);
  }));
}

/// Healthy members beside this node's, when the planned step starts: a new one may have joined before this one leaves.
int other_voters(const Asked& asked, std::string_view node) {
  return static_cast<int>(std::ranges::count_if(asked.etcd.members, [&](const EtcdMember& member) {
    return member.node != node && member.healthy && !member.learner;
  }));
}

Verdict not_the_last_control_plane(const Asked& asked, std::string_view node) {
  if (!is_control_plane(asked.ours, node)) {
    return std::nullopt;
  }
  if (int others = std::max(our_control_planes(asked) - 1, other_voters(asked, node)); others > 0) {
    note_passed(asked.passed, "last-control-plane",
                [&] { return fmt::format("{} other control plane{}", others, others == 1 ? " remains" : "s remain"); });
    return std::nullopt;
  }
  return Refusal{"last-control-plane", fmt::format("{} is the last control plane: only tbx destroy removes it", node)};
}

Verdict list_must_be_read(const Asked& asked) {
  if (asked.etcd.presence == Presence::present) {
    return std::nullopt;
  }
  std::string because = asked.etcd.reason.empty() ? "" : ": " + asked.etcd.reason;
  return Refusal{"unknown-is-not-absent", "etcd's member list can't be read" + because};
}

const EtcdMember* member_with_id(const EtcdState& etcd, std::string_view id) {
  auto place = std::ranges::find(etcd.members, id, &EtcdMember::id);
  return place == etcd.members.end() ? nullptr : &*place;
}

/// The member of that ID must still be the one of that node.
Verdict same_member(const Asked& asked, const std::string& node, const std::string& id) {
  const EtcdMember* member = member_with_id(asked.etcd, id);
  if (member == nullptr || member->node == node || (member->node.empty() && node == id)) {
    note_passed(asked.passed, "identity", [&] {
      return member == nullptr ? fmt::format("etcd no longer lists the member {}", id)
                               : fmt::format("etcd's member {} belongs to {}", id, node);
    });
    return std::nullopt;
  }
  return Refusal{
      "identity",
      fmt::format("etcd's member {} now belongs to {}, but belonged to {} when the plan was made. Make a new plan", id,
                  member->node.empty() ? "a node that never started" : member->node, node)};
}

Verdict quorum_allows(const Asked& asked, const QuorumAnswer& answer) {
  if (answer.allows) {
    note_passed(asked.passed, quorum_rule, [&] { return answer.why; });
    return std::nullopt;
  }
  return Refusal{quorum_rule, answer.why};
}

/// Control planes that the file names, that are members of etcd, or that have a VM.
std::size_t known_control_planes(const Asked& asked) {
  std::set<std::string> names = named_control_planes(asked);
  for (const Machine& machine : asked.found.host.machines) {
    if (is_control_plane(asked.wanted, machine) && asked.ours.is_ours(machine)) {
      names.insert(machine.name);
    }
  }
  return names.size();
}

/// Whether the node's VM is known to be off. A member whose machine tbx did not make may run somewhere else.
bool is_off(const Asked& asked, const std::string& node) {
  const Machine* machine = asked.ours.machine(node);
  return machine != nullptr &&
         (machine->power != Power::running || disk_at(asked.found.host, machine->disk_path, node) == nullptr);
}

/// A member is one of ours only if the file, a mark or a name that tbx gives says that its node is a control plane, and
/// no VM that tbx did not make has that name.
Verdict member_may_be_ours(const Asked& asked, const std::string& node, const std::string& id) {
  bool is_unnamed = node == id;
  if (is_unnamed || (is_control_plane(asked.ours, node) &&
                     (asked.ours.machine(node) != nullptr || asked.ours.foreign(node) == nullptr))) {
    return std::nullopt;
  }
  return Refusal{
      "not-ours",
      fmt::format("etcd's member {0} belongs to {1}, a machine that tbx did not make, so tbx does not remove it. If "
                  "that machine is gone for good, remove the member by hand: {2} etcd remove-member {0}",
                  id, node, talosctl_for(asked.wanted))};
}

/// A leader hands over before it stops, if another member can lead. Else etcd takes no writes until it has elected one.
Verdict leads_no_more(const Asked& asked, std::string_view node) {
  auto is_leader = [&](const EtcdMember& member) { return member.node == node && member.leader; };
  auto could_lead = [&](const EtcdMember& member) { return member.node != node && member.healthy && !member.learner; };
  if (std::ranges::none_of(asked.etcd.members, is_leader) || std::ranges::none_of(asked.etcd.members, could_lead)) {
    return std::nullopt;
  }
  return Refusal{
      "one-disruption",
      fmt::format(
          "{0} is etcd's leader now. tbx stops {0} after another member has become the leader: apply again in a minute",
          node)};
}

/// The member that raised the alarm may leave: a damaged one has to.
Verdict no_other_raised_alarm(const Asked& asked, const std::string& member) {
  const auto is_own = [&](const std::string& alarm) { return alarm.find(member) != std::string::npos; };
  if (std::ranges::all_of(asked.etcd.alarms, is_own)) return std::nullopt;
  return Refusal{"etcd-alarm", fmt::format("etcd has raised an alarm ({}): tbx removes no healthy member until you "
                                           "have removed its cause and cleared it (talosctl etcd alarm disarm)",
                                           alarms_text(asked.etcd))};
}

}  // namespace

Verdict why_not_leave(const Asked& asked, const LeaveEtcd& op) {
  if (auto verdict = not_the_last_control_plane(asked, op.target)) {
    return verdict;
  }
  if (auto verdict = list_must_be_read(asked)) {
    return verdict;
  }
  if (auto verdict = same_member(asked, op.target, op.member_id)) {
    return verdict;
  }
  if (auto verdict = talos_is_of_the_machine(asked, op.target)) {
    return verdict;
  }
  if (auto verdict = no_other_raised_alarm(asked, op.member_id)) {
    return verdict;
  }
  if (auto verdict = leads_no_more(asked, op.target)) {
    return verdict;
  }
  return quorum_allows(asked, may_remove(asked.etcd, op.member_id));
}

Verdict why_not_remove_member(const Asked& asked, const RemoveEtcdMember& op) {
  if (auto verdict = list_must_be_read(asked)) {
    return verdict;
  }
  for (const Verdict& verdict :
       {same_member(asked, op.target, op.member_id), member_may_be_ours(asked, op.target, op.member_id)}) {
    if (verdict) {
      return verdict;
    }
  }
  const EtcdMember* member = member_with_id(asked.etcd, op.member_id);
  if (member != nullptr && member->healthy && !member->learner && !is_off(asked, op.target)) {
    return Refusal{
        "identity",
        fmt::format(
            "the etcd member on {0} is healthy, so tbx does not remove it by force: {0} has to leave etcd by itself",
            op.target)};
  }
  return quorum_allows(asked, may_remove(asked.etcd, op.member_id));
}

Verdict why_not_join(const Asked& asked, std::string_view node) {
  bool joins = is_control_plane(asked.ours, node) && asked.etcd.presence == Presence::present &&
               std::ranges::none_of(asked.etcd.members, [&](const EtcdMember& each) { return each.node == node; });
  if (!joins) {
    return std::nullopt;
  }
  if (!asked.etcd.alarms.empty()) {
    return Refusal{"etcd-alarm", fmt::format("etcd has raised an alarm ({}), and gets no new member until you have "
                                             "removed its cause and cleared it (talosctl etcd alarm disarm)",
                                             alarms_text(asked.etcd))};
  }
  note_passed(asked.passed, "etcd-alarm", [] { return "etcd has raised no alarm"; });
  return quorum_allows(asked, may_add(asked.etcd));
}

Verdict why_not_restart(const Asked& asked, std::string_view node) {
  if (!is_control_plane(asked.ours, node) || asked.etcd.presence == Presence::absent) {
    return std::nullopt;
  }
  // Even a member that is not healthy now may be the one that etcd needs to elect a leader.
  bool is_lost = asked.etcd.presence == Presence::present && !asked.etcd.has_leader;
  if (is_lost && known_control_planes(asked) > 1) {
    return Refusal{quorum_rule, "etcd has no leader now: no control plane is stopped until it has one again"};
  }
  QuorumAnswer answer = may_pause(asked.etcd, node);
  if (!answer.allows) {
    return Refusal{quorum_rule, std::move(answer.why)};
  }
  note_passed(asked.passed, quorum_rule, [&] { return answer.why; });
  return leads_no_more(asked, node);
}

Verdict why_not_delete_control_plane(const Asked& asked, std::string_view node, bool has_disk) {
  if (!is_control_plane(asked.ours, node)) {
    return std::nullopt;
  }
  if (auto verdict = has_disk ? not_the_last_control_plane(asked, node) : Verdict{}) {
    return verdict;
  }
  if (asked.etcd.presence == Presence::absent) {
    return std::nullopt;
  }
  if (auto verdict = list_must_be_read(asked)) {
    return verdict;
  }
  if (std::ranges::any_of(asked.etcd.members, [&](const EtcdMember& each) { return each.node == node; })) {
    QuorumAnswer answer = may_remove(asked.etcd, node);
    return Refusal{quorum_rule, answer.allows
                                    ? fmt::format("{} is still a member of etcd: it has to leave etcd first", node)
                                    : std::move(answer.why)};
  }
  note_passed(asked.passed, quorum_rule, [&] { return fmt::format("{} leaves etcd before this step", node); });
  return std::nullopt;
}

Verdict why_not_give_up_data(const Asked& asked, const Disk& disk) {
  if (!is_control_plane(asked.wanted, disk) || !disk.was_booted) {
    return std::nullopt;
  }
  VoterCount count = count_voters(asked.etcd);
  bool is_healthy = std::ranges::any_of(asked.etcd.members, [&](const EtcdMember& member) {
    return member.node == disk.node && member.healthy && !member.learner;
  });
  if (asked.etcd.presence == Presence::present && asked.etcd.has_leader &&
      count.healthy - (is_healthy ? 1 : 0) >= quorum_of(count.voters)) {
    note_passed(asked.passed, "bootstrap-once", [&] {
      return fmt::format(
          "the other members keep etcd's data: {} of {} voting members stay healthy without {}, and a quorum needs {}",
          count.healthy - (is_healthy ? 1 : 0), count.voters, disk.node, quorum_of(count.voters));
    });
    return std::nullopt;
  }
  return Refusal{"bootstrap-once",
                 fmt::format("the disk {} may hold the only copy of etcd's data: tbx replaces it only while the other "
                             "members have a quorum. Start the other control planes, then apply again",
                             disk.path)};
}

Verdict why_not_upgrade_with_alarm(const Asked& asked) {
  if (!asked.etcd.alarms.empty()) {
    return Refusal{"etcd-alarm", fmt::format("etcd has raised an alarm ({}): nothing is upgraded until you have "
                                             "removed its cause and cleared it (talosctl etcd alarm disarm)",
                                             alarms_text(asked.etcd))};
  }
  note_passed(asked.passed, "etcd-alarm", [] { return "etcd has raised no alarm"; });
  return std::nullopt;
}

std::set<std::string> named_control_planes(const Asked& asked) {
  std::set<std::string> names;
  for (const NodeSpec& node : asked.wanted.nodes) {
    if (node.role == Role::control_plane) {
      names.insert(node.name);
    }
  }
  for (const EtcdMember& member : asked.etcd.members) {
    if (!member.node.empty()) {
      names.insert(member.node);
    }
  }
  return names;
}

std::string alarms_text(const EtcdState& etcd) { return fmt::format("{}", fmt::join(etcd.alarms, ", ")); }

}  // namespace tbx
