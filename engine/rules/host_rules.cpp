#include "engine/rules/host_rules.h"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/facts/clusters_on_host.h"
#include "engine/facts/ownership.h"
#include "engine/facts/shell_words.h"
#include "specs/base/text_layout.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

std::string rename_advice(const Machine& machine, const std::string& node) {
  return fmt::format("Get-VM -Id {} | Rename-VM -NewName {}", machine.id, node);
}

/// All nodes run at once, and none of them gives memory back: what the file asks for has to be there as a whole.
std::int64_t memory_of_all_nodes(const ClusterSpec& wanted) {
  std::int64_t memory_mib = 0;
  for (const NodeSpec& node : wanted.nodes) memory_mib += node.memory_mib;
  return memory_mib;
}

/// Nodes that the file no longer names and that run until the new ones are Ready, so that their pods can move there.
std::vector<const Machine*> machines_to_go(const Asked& asked) {
  std::vector<const Machine*> machines;
  for (const Machine& machine : asked.found.host.machines) {
    const bool is_wanted =
        wanted_node(asked.wanted, machine.name) != nullptr || wanted_node(asked.wanted, machine.mark.node) != nullptr;
    if (!is_wanted && machine.power != Power::off && asked.ours.is_ours(machine)) machines.push_back(&machine);
  }
  return machines;
}

/// Hyper-V starts no VM whose memory is not free.
Verdict fits_beside_those_that_go(const Asked& asked, std::int64_t of_all) {
  std::vector<std::string> going;
  for (const Machine* machine : machines_to_go(asked)) {
    going.push_back(machine->name);
    of_all += machine->memory_mib;
  }
  if (going.empty() || of_all < asked.found.host.memory_mib) return std::nullopt;
  const std::string who =
      going.size() > 3 ? fmt::format("{} nodes", going.size()) : fmt::format("{}", fmt::join(going, ", "));
  return Refusal{"host-size",
                 fmt::format("the host has {} of memory, and old and new nodes together need {}: tbx deletes {} only "
                             "when the new nodes are Ready. Apply in two steps: first a file that only removes the old "
                             "nodes, then the file with the new nodes and sizes",
                             memory_text(asked.found.host.memory_mib), memory_text(of_all), who)};
}

Verdict fits_host(const Asked& asked, const std::string& node, int cpu_count, std::int64_t memory_mib) {
  const HostState& host = asked.found.host;
  if (host.processor_count > 0 && cpu_count > host.processor_count) {
    return Refusal{"host-size", fmt::format("{} would get {} CPUs, and the host has {}: set cpus to {} or less", node,
                                            cpu_count, host.processor_count, host.processor_count)};
  }
  if (host.memory_mib > 0 && memory_mib >= host.memory_mib) {
    return Refusal{"host-size", fmt::format("{} would get {} of memory, and the host has {}, of which Windows needs "
                                            "some: set memory to a smaller value",
                                            node, memory_text(memory_mib), memory_text(host.memory_mib))};
  }
  const std::int64_t of_all = host.memory_mib > 0 ? memory_of_all_nodes(asked.wanted) : 0;
  if (host.memory_mib > 0 && of_all >= host.memory_mib) {
    return Refusal{
        "host-size",
        fmt::format(
            "all nodes together need {} of memory, and the host has {}: give them less memory, or use fewer nodes",
            memory_text(of_all), memory_text(host.memory_mib))};
  }
  if (auto verdict = host.memory_mib > 0 ? fits_beside_those_that_go(asked, of_all) : Verdict{}) return verdict;
  if (host.processor_count > 0 && host.memory_mib > 0) {
    note_passed(asked.passed, "host-size", [&] {
      return fmt::format("the host has {} processors and {} of memory", host.processor_count,
                         memory_text(host.memory_mib));
    });
  }
  return std::nullopt;
}

Verdict switch_is_there(const Asked& asked, const std::string& switch_name) {
  if (asked.found.host.switch_presence == Presence::absent) {
    return Refusal{
        "switch-missing",
        fmt::format("the host has no switch named {}: set hyperv.switch to an existing one (Get-VMSwitch lists them)",
                    switch_name)};
  }
  if (asked.found.host.switch_presence == Presence::present) {
    note_passed(asked.passed, "switch-missing", [&] { return fmt::format("the host has the switch {}", switch_name); });
  }
  return std::nullopt;
}

/// A VM that runs now can't start again while its disk can't be opened, so it is not stopped.
Verdict would_start_again(const Asked& asked, const std::string& node) {
  const Machine* machine = asked.ours.machine(node);
  const Disk* disk = asked.ours.disk(node);
  if (machine == nullptr || machine->power == Power::off || disk == nullptr || disk->size_gib > 0) {
    return std::nullopt;
  }
  return Refusal{"disk-unreadable",
                 fmt::format("the disk of {0} can't be read now, so {0} would not start again once it is stopped. "
                             "Check that the drive is connected, and that you may read the file {1}",
                             node, disk->path)};
}

/// Two VMs on one disk destroy it.
Verdict disk_is_free(const Asked& asked, const std::string& node) {
  const Disk* disk = asked.ours.disk(node);
  const Machine* holder = disk == nullptr ? nullptr : machine_by_id(asked.found.host, disk->attached_to, node);
  if (holder == nullptr || holder == asked.ours.machine(node)) {
    return std::nullopt;
  }
  return Refusal{
      "disk-in-use",
      fmt::format("the disk of {0} is attached to another VM, {1} (ID {2}), and two VMs would destroy a disk that they "
                  "share. If {1} is really {0}, only renamed, empty its notes (Get-VM -Id {2} | Set-VM -Notes '') and "
                  "rename it back ({3}). If it is a different VM, detach the disk {4} from it. Then apply again",
                  node, holder->name, holder->id, rename_advice(*holder, node), disk->path)};
}

/// Of all VMs of the host, ours or not: two cards with one MAC on a switch lose each other's packets.
Verdict mac_is_free(const Asked& asked, const CreateMachine& op) {
  if (op.mark->mac.empty()) {
    return std::nullopt;
  }
  for (const Machine* machine : asked.ours.known_by(op.mark->mac)) {
    const bool is_this_one =
        machine->name == op.target && machine->mark.node == op.target && asked.ours.is_ours(*machine);
    if (!is_this_one) {
      return Refusal{"address-taken",
                     fmt::format("the VM {0} (ID {1}) has the MAC address {2}, which belongs to {3}: give the network "
                                 "card of {0} another MAC address (Set-VMNetworkAdapter -StaticMacAddress)",
                                 machine->name, machine->id, machine->mac, op.target)};
    }
  }
  return std::nullopt;
}

}  // namespace

Verdict why_not_absent(const Asked& asked, const std::string& node) {
  const Machine* machine = asked.ours.machine(node) != nullptr ? nullptr : asked.ours.renamed(node);
  if (machine == nullptr) {
    return std::nullopt;
  }
  const Disk* disk = asked.ours.disk(node);
  if (disk != nullptr && disk->attached_to == machine->id) {
    return Refusal{"renamed-machine", fmt::format("the VM {} (ID {}) is {} under another name, as its notes and its "
                                                  "disk show. Rename it back, then apply again: {}",
                                                  machine->name, machine->id, node, rename_advice(*machine, node))};
  }
  return Refusal{
      "renamed-machine",
      fmt::format(
          "the VM {0} (ID {1}) is marked as the node {2} in its notes, but has a different name. If you renamed it, "
          "rename it back: {3}. If it is a copy, empty its notes: Get-VM -Id {1} | Set-VM -Notes ''. Then apply again",
          machine->name, machine->id, node, rename_advice(*machine, node))};
}

Verdict why_not_make_machine(const Asked& asked, const CreateMachine& op) {
  if (auto verdict = switch_is_there(asked, op.switch_name)) return verdict;
  if (auto verdict = fits_host(asked, op.target, op.cpu_count, op.memory_mib)) return verdict;
  // Checked even if the cluster has a VM of this name, too: that one may be deleted before the new one is made.
  if (const Machine* foreign = asked.ours.foreign(op.target)) {
    return Refusal{"not-ours", foreign_machine_reason(asked, *foreign)};
  }
  if (auto verdict = why_not_absent(asked, op.target)) return verdict;
  if (auto verdict = disk_is_free(asked, op.target)) return verdict;
  return mac_is_free(asked, op);
}

Verdict why_not_resize(const Asked& asked, const ResizeMachine& op) {
  const Machine* machine = asked.ours.machine(op.target);
  const bool asks_for_more =
      machine == nullptr || op.cpu_count > machine->cpu_count || op.memory_mib > machine->memory_mib;
  if (auto verdict = asks_for_more ? fits_host(asked, op.target, op.cpu_count, op.memory_mib) : Verdict{}) {
    return verdict;
  }
  return would_start_again(asked, op.target);
}

Verdict why_not_configure(const Asked& asked, const ConfigureMachine& op) {
  if (auto verdict = op.switch_name.empty() ? Verdict{} : switch_is_there(asked, op.switch_name)) return verdict;
  return std::ranges::any_of(op.settings, needs_machine_off) ? would_start_again(asked, op.target) : Verdict{};
}

/// Source for the first: Microsoft, Resize-VHD: a Hyper-V administrator alone is denied (minikube and docker-machine
/// met it).
Verdict why_not_grow(const Asked& asked, const GrowDisk& op) {
  if (asked.found.host.administrator == Presence::absent) {
    return Refusal{
        "needs-administrator",
        fmt::format("only an administrator may grow the disk of {}: run tbx in a PowerShell that was started "
                    "as administrator",
                    op.target)};
  }
  if (auto verdict = would_start_again(asked, op.target)) return verdict;
  const Disk* disk = disk_at(asked.found.host, op.path, op.target);
  return disk == nullptr ? Verdict{} : why_not_delete_disk(asked, *disk);
}

Verdict why_not_delete_disk(const Asked& asked, const Disk& disk) {
  if (disk.is_out_of_place) {
    return Refusal{
        "disk-elsewhere",
        fmt::format("the disk {} of {} is outside this cluster's folder, and tbx grows and deletes disks only inside "
                    "it: change hyperv.path back if it was changed, or move the disk into the cluster's folder",
                    disk.path, disk.node)};
  }
  if (disk.has_checkpoint) {
    const Machine* machine = asked.ours.machine(disk.node);
    const std::string vm = machine == nullptr ? disk.node : vm_argument(*machine);
    return Refusal{
        "disk-checkpoint",
        fmt::format("the disk of {0} has a checkpoint, perhaps from a backup. Growing or deleting the disk "
                    "would destroy the checkpoint's data. To remove the checkpoint: {1}",
                    disk.node,
                    numbered_steps({fmt::format("list the VM's checkpoints: Get-VMSnapshot -VMName {}", vm),
                                    fmt::format("remove the checkpoint: Remove-VMSnapshot -VMName {}", vm),
                                    "wait until Hyper-V has merged the checkpoint into the disk, then apply again"}))};
  }
  note_passed(asked.passed, "disk-checkpoint", [&] { return fmt::format("no checkpoint of {} was found", disk.path); });
  return std::nullopt;
}

std::string where_it_was_made(std::string_view made_from) {
  return made_from.empty() ? "" : fmt::format(" (made from the folder {})", printable(folder_of(made_from)));
}

std::string foreign_machine_reason(const Asked& asked, const Machine& machine) {
  const Disk* disk = asked.ours.disk(machine.name);
  const bool holds_disk_of_ours = disk != nullptr && asked.ours.is_ours(*disk) && disk->attached_to == machine.id;
  if (holds_disk_of_ours && !disk->mark.adopted_disk.empty()) {
    return fmt::format(
        "the notes of the VM {} don't say that tbx manages it, although tbx took it over earlier: run tbx adopt to "
        "restore the notes",
        machine.name);
  }
  if (holds_disk_of_ours) {
    return fmt::format(
        "the VM {0} (ID {1}) uses the disk of this cluster's node {0}, but the VM's notes no longer say that tbx made "
        "it: somebody changed them. Empty the notes (Get-VM -Id {1} | Set-VM -Notes ''), then apply again: tbx writes "
        "the notes again",
        machine.name, machine.id);
  }
  if (machine.mark.cluster == asked.wanted.name) {
    return fmt::format(
        "the VM {0} (ID {1}) belongs to another cluster named {2}{3}, whose secrets are not those in _out/{2}. Give "
        "your cluster another name (metadata.name). If it is the same cluster after all, bring back its "
        "_out/{2}/secrets.yaml",
        machine.name, machine.id, asked.wanted.name, where_it_was_made(machine.mark.made_from));
  }
  return fmt::format(
      "tbx did not make the VM {} (ID {}), which already exists. If it belongs to a cluster that scripts made, keep "
      "it: tbx adopt can take over such a cluster. To make a new cluster beside it, give the new one another name "
      "(metadata.name). If nobody needs the VM, rename it (Rename-VM) or remove it, then apply again",
      machine.name, machine.id);
}

}  // namespace tbx
