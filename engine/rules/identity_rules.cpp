#include "engine/rules/identity_rules.h"

#include <fmt/format.h>

#include "engine/rules/host_rules.h"

namespace tbx {

Verdict host_must_be_known(const Asked& asked) {
  if (asked.found.host.presence == Presence::present) {
    note_passed(asked.passed, "unknown-is-not-absent", [] { return "Hyper-V answered"; });
    return std::nullopt;
  }
  return Refusal{"unknown-is-not-absent",
                 "tbx can't tell which VMs and disks the host has: " + asked.found.host.reason};
}

Verdict not_copied(const Asked& asked, const std::string& node) {
  const Machine* copy = asked.ours.copy_of(node);
  if (copy == nullptr) {
    return std::nullopt;
  }
  return Refusal{
      "identity",
      fmt::format("two VMs are named {}, and the notes of both say that they belong to this cluster (IDs {} and {}), "
                  "so one is a copy. Rename the copy and empty its notes, or remove it, then apply again",
                  node, asked.ours.machine(node)->id, copy->id)};
}

Verdict machine_is_the_planned_one(const Asked& asked, const std::string& node, const std::string& machine_id) {
  const Machine* ours = asked.ours.machine(node);
  if (ours == nullptr) {
    const Machine* foreign = asked.ours.foreign(node);
    if (foreign != nullptr) {
      return Refusal{"not-ours", foreign_machine_reason(asked, *foreign)};
    }
    note_passed(asked.passed, "not-ours", [&] { return fmt::format("no VM is named {}", node); });
    return std::nullopt;
  }
  if (!machine_id.empty() && ours->id != machine_id) {
    return Refusal{
        "identity",
        fmt::format("the VM {} was replaced: its ID is {} now, and was {} when the plan was made. Make a new plan",
                    node, ours->id, machine_id)};
  }
  note_passed(asked.passed, "not-ours",
              [&] { return fmt::format("the notes of the VM {} say that it belongs to this cluster", node); });
  if (!machine_id.empty()) {
    note_passed(asked.passed, "identity",
                [&] { return fmt::format("the VM still has the ID {}, as planned", machine_id); });
  }
  return std::nullopt;
}

Verdict talos_is_of_the_machine(const Asked& asked, const std::string& node) {
  const Machine* machine = asked.ours.machine(node);
  const TalosNode* talos = talos_node(asked.found, node);
  if (machine == nullptr || talos == nullptr || talos->uuid.empty() || machine->bios_guid.empty()) {
    return std::nullopt;
  }
  if (talos->uuid == machine->bios_guid) {
    note_passed(asked.passed, "identity", [&] {
      return fmt::format("the machine that answers at the address of {} is the right VM: both have the UUID {}", node,
                         talos->uuid);
    });
    return std::nullopt;
  }
  return Refusal{"identity",
                 fmt::format("another machine answers at the address of {0}: its UUID is {1}, but that of the VM {0} "
                             "is {2}. Turn the other machine off, or give it another address, then apply again",
                             node, talos->uuid, machine->bios_guid)};
}

Verdict why_not_take_over(const Asked& asked, const AdoptMachine& op) {
  if (auto verdict = host_must_be_known(asked)) return verdict;
  const Machine* machine = machine_by_id(asked.found.host, op.machine_id, op.target);
  if (machine == nullptr || machine->bios_guid != op.mark->bios_guid) {
    return Refusal{"identity",
                   fmt::format("the VM for {} is no longer the one that tbx found: run tbx adopt again", op.target)};
  }
  if (asked.ours.known_by(machine->bios_guid).size() > 1) {
    return Refusal{"identity", fmt::format("several VMs have the BIOS GUID of {}, so all but one are copies: keep the "
                                           "VM that runs the node, remove the others, then run tbx adopt again",
                                           machine->name)};
  }
  note_passed(asked.passed, "identity",
              [&] { return fmt::format("the VM {} still has the ID {}", machine->name, op.machine_id); });
  if (!machine->mark.cluster.empty() && !asked.ours.is_ours(*machine)) {
    return Refusal{"not-ours", fmt::format("the notes of the VM {} say that tbx already manages it, in the cluster {}",
                                           machine->name, machine->mark.cluster)};
  }
  note_passed(asked.passed, "not-ours",
              [&] { return fmt::format("the VM {} belongs to no other cluster of tbx", machine->name); });
  return std::nullopt;
}

Verdict why_not_give_back(const Asked& asked, const ReleaseMachine& op) {
  if (auto verdict = machine_is_the_planned_one(asked, op.target, op.machine_id)) return verdict;
  const Machine* machine = asked.ours.machine(op.target);
  if (machine == nullptr || !machine->mark.adopted_disk.empty()) return std::nullopt;
  return Refusal{
      "identity",
      fmt::format("tbx made the VM {0} after it had taken over the cluster, so the takeover can't be undone yet. "
                  "Remove {0} from the file (tbx remove) and apply, which deletes this VM. Then try again",
                  op.target)};
}

}  // namespace tbx
