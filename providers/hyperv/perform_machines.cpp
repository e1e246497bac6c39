// VMs: create, resize, start, delete and mark them.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "providers/hyperv/mark_text.h"
#include "providers/hyperv/perform.h"
#include "specs/base/described_json.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

using nlohmann::json;

/// As Hyper-V writes it.
std::string without_colons(std::string mac) {
  std::erase(mac, ':');
  return mac;
}

/// The VM of this cluster with this name, as the last look saw it.
Result<const Machine*> machine_of(const HostWork& work, const std::string& node) {
  const Machine* machine = our_machine(work.context.found, work.context.spec, node);
  return machine != nullptr ? Result<const Machine*>(machine)
                            : failure(ErrorKind::rejected, fmt::format("this cluster has no VM named {}", node));
}

/// `id` is empty for a VM that the same plan creates: then its ID was not known to the plan.
Status change_machine(const HostWork& work, std::string_view script, const std::string& node, std::string id) {
  if (id.empty()) {
    auto machine = machine_of(work, node);
    if (!machine) return tl::unexpected(machine.error());
    id = (*machine)->id;
  }
  return work.change(script, node, {{"machineId", id}});
}

/// `change` changes the mark that the VM has.
template <class Change>
Status mark(const HostWork& work, const std::string& node, const Change& change) {
  auto machine = machine_of(work, node);
  if (!machine) return tl::unexpected(machine.error());
  Mark mark = (*machine)->mark;
  change(mark);
  if (mark == (*machine)->mark) return {};
  add_place(mark, work.context.spec);
  return work.change("machine-mark", node, {{"machineId", (*machine)->id}, {"mark", mark_text(mark)}});
}

/// The bootstrap mark only moves forward.
Status mark(const HostWork& work, const std::string& node, BootstrapMark bootstrap) {
  return mark(work, node, [&](Mark& mark) { mark.bootstrap = std::max(mark.bootstrap, bootstrap); });
}

/// One VM after the other; whoever is cut off goes on with those that are left. One that was made only half has no
/// notes to write into.
Status mark_all(const HostWork& work, bool is_asleep) {
  const Observed& found = work.context.found;
  for (const Machine& machine : found.host.machines) {
    if (machine.mark.bios_guid.empty() || !is_ours(machine.mark, work.context.spec, found.credentials)) continue;
    const Status marked = mark(work, machine.name, [&](Mark& mark) { mark.is_asleep = is_asleep; });
    if (!marked) return marked;
  }
  return {};
}

}  // namespace

Status perform(const HostWork& work, const CreateMachine& op) {
  return work.change("machine-create", op.target,
                     {{"cpus", op.cpu_count},
                      {"memoryBytes", op.memory_mib * mebibyte},
                      {"switchName", op.switch_name},
                      {"image", op.image.empty() ? op.image_cache : op.image},
                      {"mac", without_colons(op.mark->mac)},
                      {"ownMac", without_colons(op.mark->own_mac)},
                      {"isOwnCardOutside", op.has_own_card_outside},
                      {"mark", work.new_mark_text(*op.mark)}});
}

Status perform(const HostWork& work, const ResizeMachine& op) {
  return work.change("machine-resize", op.target,
                     {{"machineId", op.machine_id}, {"cpus", op.cpu_count}, {"memoryBytes", op.memory_mib * mebibyte}});
}

Status perform(const HostWork& work, const ConfigureMachine& op) {
  return work.change(
      "machine-configure", op.target,
      {{"machineId", op.machine_id}, {"settings", to_json_value(op.settings)}, {"switchName", op.switch_name}});
}

Status perform(const HostWork& work, const AddNetworkCard& op) {
  auto machine = machine_of(work, op.target);
  if (!machine) return tl::unexpected(machine.error());
  Mark mark = (*machine)->mark;
  if (mark.own_mac.empty()) mark.own_mac = std::exchange(mark.mac, op.mac);
  add_place(mark, work.context.spec);
  return work.change("machine-card", op.target,
                     {{"machineId", op.machine_id},
                      {"newMac", without_colons(op.mac)},
                      {"switchName", op.switch_name},
                      {"mark", mark_text(mark)}});
}

Status perform(const HostWork& work, const StartMachine& op) {
  return change_machine(work, "machine-start", op.target, op.machine_id);
}

Status perform(const HostWork& work, const EjectImages& op) {
  return change_machine(work, "machine-eject", op.target, op.machine_id);
}

Status perform(const HostWork& work, const AdoptMachine& op) {
  return work.change("machine-adopt", op.target,
                     {{"machineId", op.machine_id}, {"mark", work.new_mark_text(*op.mark)}});
}

Status perform(const HostWork& work, const ReleaseMachine& op) {
  return work.change("machine-release", op.target, {{"machineId", op.machine_id}});
}

Status perform(const HostWork& work, const DeleteMachine& op) {
  return work.change("machine-delete", op.target, {{"machineId", op.machine_id}});
}

Status perform(const HostWork& work, const MarkBooted& op) {
  auto machine = machine_of(work, op.target);
  if (!machine) return tl::unexpected(machine.error());
  return work.change("machine-booted", op.target, {{"machineId", (*machine)->id}});
}

Status perform(const HostWork& work, const ChangeToIso& op) {
  auto machine = machine_of(work, op.target);
  if (!machine) return tl::unexpected(machine.error());
  Mark mark = (*machine)->mark;
  mark.image.clear();
  add_place(mark, work.context.spec);
  return work.change("machine-iso", op.target,
                     {{"machineId", op.machine_id},
                      {"image", op.image},
                      {"sizeBytes", op.size_gib * gibibyte},
                      {"mark", mark_text(mark)}});
}

Status perform(const HostWork& work, const SetProtection& op) {
  return mark(work, op.target, [&](Mark& mark) { mark.is_protected = op.is_protected; });
}

Status perform(const HostWork& work, const MarkAsleep&) { return mark_all(work, true); }
Status perform(const HostWork& work, const MarkAwake&) { return mark_all(work, false); }

Status perform(const HostWork& work, const MarkBootstrapping& op) {
  return mark(work, op.target, BootstrapMark::bootstrapping);
}

Status perform(const HostWork& work, const MarkBootstrapped& op) {
  return mark(work, op.target, BootstrapMark::bootstrapped);
}

}  // namespace tbx
