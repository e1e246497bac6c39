// Chooses the rules that check a step which changes the host.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "engine/ops/visit_ops.h"
#include "engine/rules/bootstrap_rules.h"
#include "engine/rules/host_rules.h"
#include "engine/rules/identity_rules.h"
#include "engine/rules/lost_quorum.h"
#include "engine/rules/membership_rules.h"
#include "engine/rules/policy_parts.h"
#include "engine/rules/removal_rules.h"
#include "specs/disk_encryption.h"

namespace tbx {

namespace {

Verdict check(const Asked& asked, const CreateDisk& op) {
  const Disk* disk = asked.ours.disk(op.target);
  if (disk == nullptr || asked.ours.is_ours(*disk)) {
    note_passed(asked.passed, "not-ours",
                [&] { return fmt::format("the folder of {} has only disks that tbx made", op.target); });
    return std::nullopt;
  }
  if (const Machine* holder = machine_by_id(asked.found.host, disk->attached_to, op.target)) {
    return Refusal{"not-ours", fmt::format("the folder of {} already has a disk that tbx did not make, and the VM {} "
                                           "uses it: {}. Move the disk elsewhere (Move-VMStorage), then apply again",
                                           op.target, holder->name, disk->path)};
  }
  return Refusal{"not-ours", fmt::format("the folder of {0} already has a disk that tbx did not make: {1}. If nobody "
                                         "needs the disk, delete it (Remove-Item -LiteralPath '{1}'), then apply again",
                                         op.target, disk->path)};
}

Verdict check(const Asked& asked, const DeleteDisk& op) {
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  const Disk* disk = disk_at(asked.found.host, op.path, op.target);
  if (disk == nullptr) {
    return std::nullopt;
  }
  // In a folder that somebody copied, the disk still carries the mark of the original node.
  if (!asked.ours.is_ours(*disk) || disk->node != op.target || disk->mark.node != op.target) {
    return Refusal{"not-ours", fmt::format("tbx has no record that the disk {} belongs to {} of this cluster, so it "
                                           "does not delete the disk. If nobody needs it, delete it yourself",
                                           op.path, op.target)};
  }
  if (auto verdict = why_not_absent(asked, op.target)) {
    return verdict;
  }
  const Machine* holder = machine_by_id(asked.found.host, disk->attached_to, op.target);
  if (holder != nullptr && !asked.ours.is_ours(*holder)) {
    return Refusal{"identity", fmt::format("the disk {0} is attached to the VM {1}, which tbx did not make: detach the "
                                           "disk from {1}, then apply again",
                                           op.path, holder->name)};
  }
  note_passed(asked.passed, "not-ours", [&] {
    return fmt::format("tbx's record beside the disk says that the disk belongs to {} of this cluster", op.target);
  });
  if (auto verdict = why_not_delete_disk(asked, *disk); verdict || traits_of(asked.purpose).deletes_all) {
    return verdict;
  }
  if (holder != nullptr && !op.replaces_node && wanted_node(asked.wanted, op.target) != nullptr) {
    return Refusal{"identity",
                   fmt::format("the disk {} belongs to {}, which is still in the file, so tbx does not delete the disk",
                               op.path, holder->name)};
  }
  // A disk that no VM ever booted from holds no data, so protection does not cover it: an interrupted apply left it.
  if (auto verdict = disk->was_booted ? not_protected(asked, op.target, "disk") : Verdict{}) {
    return verdict;
  }
  return why_not_give_up_data(asked, *disk);
}

Verdict check(const Asked& asked, const CreateMachine& op) {
  if (auto verdict = why_not_make_machine(asked, op)) {
    return verdict;
  }
  const NodeSpec* node = wanted_node(asked.wanted, op.target);
  const Disk* disk = asked.ours.disk(op.target);
  bool has_data = disk != nullptr && disk->was_booted && disk->attached_to.empty() && asked.ours.is_ours(*disk);
  if (has_data && node != nullptr && node->role == Role::control_plane && encrypts_by_node_id(*node)) {
    return Refusal{"identity", fmt::format("the disk {} can't be read any more: its encryption key was made from the "
                                           "UUID of the deleted VM, and a new VM has another UUID. {}",
                                           disk->path, recovery_advice(asked.wanted))};
  }
  if (has_data) {
    note_passed(asked.passed, "identity",
                [] { return "a new VM can read the disk: its encryption does not depend on the old VM's UUID"; });
  }
  return machine_is_the_planned_one(asked, op.target, "");
}

Verdict check(const Asked& asked, const DeleteMachine& op) {
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  const Machine* machine = machine_by_id(asked.found.host, op.machine_id, op.target);
  if (machine == nullptr) {
    return std::nullopt;
  }
  if (!asked.ours.is_ours(*machine)) {
    return Refusal{"not-ours", foreign_machine_reason(asked, *machine)};
  }
  if (machine->name != op.target || machine->mark.node != op.target) {
    return Refusal{"identity",
                   fmt::format("the VM with the ID {0} should be {3}, but its name is {1}, and its notes say {2}. If "
                               "it is {2} under another name, rename it back: Get-VM -Id {0} | Rename-VM -NewName {2}. "
                               "If it is a copy, empty its notes: Get-VM -Id {0} | Set-VM -Notes ''",
                               op.machine_id, machine->name, machine->mark.node, op.target)};
  }
  note_passed(asked.passed, "not-ours",
              [&] { return fmt::format("the notes of the VM {} say that it belongs to this cluster", op.target); });
  note_passed(asked.passed, "identity", [&] {
    return fmt::format("the name and the notes of the VM with the ID {} show that it is {}, as planned", op.machine_id,
                       op.target);
  });
  const Disk* disk = disk_at(asked.found.host, machine->disk_path, op.target);
  auto kept = disk == nullptr ? Verdict{} : why_not_delete_disk(asked, *disk);
  if (kept || traits_of(asked.purpose).deletes_all) {
    return kept;
  }
  const bool never_ran = disk != nullptr && !disk->was_booted;
  if (auto verdict = never_ran ? Verdict{} : not_protected(asked, op.target, "VM")) {
    return verdict;
  }
  bool has_disk = disk != nullptr && !is_ruin(*disk) && !is_for_next_machine(*disk, *machine);
  if (has_disk && !op.replaces_node && wanted_node(asked.wanted, op.target) != nullptr) {
    return Refusal{
        "identity",
        fmt::format(
            "the node {} is still in the file, and its VM still has its disk: there is no reason to delete the VM",
            op.target)};
  }
  return why_not_delete_control_plane(asked, op.target, has_disk);
}

Verdict check(const Asked& asked, const StartMachine& op) {
  return machine_is_the_planned_one(asked, op.target, op.machine_id);
}

Verdict check(const Asked& asked, const StopMachine& op) {
  if (auto verdict = machine_is_the_planned_one(asked, op.target, op.machine_id);
      verdict || !traits_of(asked.purpose).keeps_running) {
    return verdict;
  }
  return why_not_restart(asked, op.target);
}

Verdict check(const Asked& asked, const ResizeMachine& op) {
  auto verdict = machine_is_the_planned_one(asked, op.target, op.machine_id);
  return verdict ? verdict : why_not_resize(asked, op);
}

Verdict check(const Asked& asked, const ConfigureMachine& op) {
  auto verdict = machine_is_the_planned_one(asked, op.target, op.machine_id);
  return verdict ? verdict : why_not_configure(asked, op);
}

/// Whether the VM may run with a config that somebody gave it by hand. Its mark does not show that, but its Node does.
bool may_have_a_node(const Asked& asked, const std::string& node) {
  const KubernetesState& kubernetes = asked.found.kubernetes;
  const KubernetesNode* registered = kubernetes_node(kubernetes, node);
  const Machine* machine = asked.ours.machine(node);
  const bool is_its_own = registered != nullptr && machine != nullptr && registered->system_uuid == machine->bios_guid;
  return is_its_own || (kubernetes.presence == Presence::unknown && any_mark_bootstrapped(asked.ours));
}

Verdict check(const Asked& asked, const ChangeToIso& op) {
  if (auto verdict = machine_is_the_planned_one(asked, op.target, op.machine_id)) {
    return verdict;
  }
  const Disk* disk = asked.ours.disk(op.target);
  const bool is_fresh = disk != nullptr && asked.ours.is_ours(*disk) && is_fresh_copy(*disk);
  if (!is_fresh || may_have_a_node(asked, op.target)) {
    return Refusal{"identity", fmt::format("the disk of {} may hold data by now, so tbx does not swap it for an empty "
                                           "one. To discard the data, replace the node (tbx apply --replace)",
                                           op.target)};
  }
  note_passed(asked.passed, "identity",
              [&] { return fmt::format("the disk of {} holds nothing but a copy of Talos' disk image", op.target); });
  return why_not_delete_disk(asked, *disk);
}

Verdict check(const Asked& asked, const SetProtection& op) {
  return machine_is_the_planned_one(asked, op.target, op.machine_id);
}

Verdict check(const Asked& asked, const MarkAsleep&) { return why_not_sleep(asked); }

Verdict check(const Asked& asked, const EjectImages& op) {
  return machine_is_the_planned_one(asked, op.target, op.machine_id);
}

Verdict check(const Asked& asked, const GrowDisk& op) {
  auto verdict = machine_is_the_planned_one(asked, op.target, "");
  return verdict ? verdict : why_not_grow(asked, op);
}

Verdict why_not_use_switch(const Asked& asked, const std::string& switch_name) {
  const OwnSwitch& there = asked.found.host.own_switch;
  if (there.name.empty() || is_ours(there, asked.wanted, asked.found.credentials)) {
    note_passed(asked.passed, "not-ours", [&] {
      return fmt::format("no other cluster or program has a switch named {} on this host", switch_name);
    });
    return std::nullopt;
  }
  return Refusal{
      "not-ours",
      fmt::format("the host already has a switch named {0}, which does not belong to this cluster. If nobody "
                  "needs it, remove it (Remove-VMSwitch {0}), or give your cluster another name "
                  "(metadata.name)",
                  switch_name)};
}

Verdict check(const Asked& asked, const CreateSwitch& op) { return why_not_use_switch(asked, op.switch_name); }

Verdict check(const Asked& asked, const SetHostAddress& op) {
  if (auto verdict = why_not_use_switch(asked, op.switch_name)) return verdict;
  if (asked.found.host.administrator != Presence::absent) return std::nullopt;
  const std::string& known = asked.found.host.own_switch.card;
  const std::string card = known.empty() ? fmt::format("vEthernet ({})", op.switch_name) : known;
  return Refusal{"needs-administrator",
                 fmt::format("this computer needs an address on the switch {0}, and only an administrator can set it. "
                             "Without that address the cluster works, but each restart of Windows changes its "
                             "addresses, and you have to run tbx apply again. Run this once, in a PowerShell that was "
                             "started as administrator: Set-NetIPInterface -InterfaceAlias '{1}' -AddressFamily IPv4 "
                             "-Dhcp Disabled; New-NetIPAddress -InterfaceAlias '{1}' -IPAddress {2} -PrefixLength {3}",
                             op.switch_name, card, op.address, op.prefix_length)};
}

Verdict check(const Asked& asked, const AddNetworkCard& op) {
  return machine_is_the_planned_one(asked, op.target, op.machine_id);
}

Verdict check(const Asked& asked, const ConnectNodes& op) {
  const Verdict verdict = op.is_own ? why_not_use_switch(asked, op.switch_name) : Verdict{};
  return verdict ? verdict : why_not_connect_nodes(asked, op);
}

Verdict check(const Asked& asked, const DeleteSwitch& op) {
  if (auto verdict = host_must_be_known(asked)) return verdict;
  if (auto verdict = why_not_use_switch(asked, op.switch_name)) return verdict;
  const auto is_guest = [&](const Machine& machine) {
    return machine.switch_name == op.switch_name && !asked.ours.is_ours(machine);
  };
  const auto guest = std::ranges::find_if(asked.found.host.machines, is_guest);
  if (guest == asked.found.host.machines.end()) return std::nullopt;
  return Refusal{"not-ours", fmt::format("the VM {}, which tbx did not make, is connected to the switch {}: connect it "
                                         "to another switch, then apply again",
                                         guest->name, op.switch_name)};
}

Verdict check(const Asked& asked, const AdoptMachine& op) { return why_not_take_over(asked, op); }
Verdict check(const Asked& asked, const ReleaseMachine& op) { return why_not_give_back(asked, op); }

Verdict check(const Asked& asked, const MarkBootstrapping& op) { return why_not_bootstrap(asked, op.target); }
Verdict check(const Asked& asked, const MarkBootstrapped& op) {
  return machine_is_the_planned_one(asked, op.target, "");
}

}  // namespace

Verdict check_hyperv_op(const Asked& asked, const Op& op) {
  return visit_ops_of<System::hyperv, Verdict>(op, [&](const auto& each) { return check(asked, each); });
}

}  // namespace tbx
