// Changes an existing machine as the file says, and starts it. What the host can't do is refused before the machine is
// stopped, and never keeps a machine from being started.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/stages/planning.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

/// One change of a machine, with its reason.
struct Wish {
  Op op;
  std::string reason;
  std::vector<Change> changes;
};

std::string size_reason(const NodePlan& node) {
  const Machine& machine = *node.machine;
  std::string differences;
  if (machine.cpu_count != node.spec->cpu_count) {
    differences = fmt::format("cpus {} instead of {}", machine.cpu_count, node.spec->cpu_count);
  }
  if (machine.memory_mib != node.spec->memory_mib) {
    differences += fmt::format("{}memory {} instead of {}", differences.empty() ? "" : ", ",
                               memory_text(machine.memory_mib), memory_text(node.spec->memory_mib));
  }
  return fmt::format("VM {} has {}", node.spec->name, differences);
}

void wish_for_sizes(const NodePlan& node, std::vector<Wish>& wishes) {
  std::vector<Change> changes;
  if (node.machine->cpu_count != node.spec->cpu_count) {
    changes.push_back({"cpus", node.machine->cpu_count, node.spec->cpu_count});
  }
  if (node.machine->memory_mib != node.spec->memory_mib) {
    changes.push_back({"memory", in_mebibytes(node.machine->memory_mib), in_mebibytes(node.spec->memory_mib)});
  }
  if (!changes.empty()) {
    std::string reason = size_reason(node);
    wishes.push_back({ResizeMachine{node.spec->name, node.machine->id, node.spec->cpu_count, node.spec->memory_mib},
                      std::move(reason), std::move(changes)});
  }
}

void refuse_to_shrink(const Planning& planning, const NodePlan& node) {
  const Disk& disk = *node.disk;
  if (disk.size_gib > node.spec->disk_gib) {
    planning.builder.refuse(GrowDisk{node.spec->name, disk.path, node.spec->disk_gib},
                            {"disk-shrink", fmt::format("the disk of {} has {}Gi, and a disk is never made "
                                                        "smaller: set disk to {}Gi or more",
                                                        node.spec->name, disk.size_gib, disk.size_gib)});
  }
}

void wish_for_disk(const NodePlan& node, std::vector<Wish>& wishes) {
  const std::string& name = node.spec->name;
  const Disk& disk = *node.disk;
  if (disk.size_gib > 0 && disk.size_gib < node.spec->disk_gib) {
    wishes.push_back({GrowDisk{name, disk.path, node.spec->disk_gib},
                      fmt::format("the disk of {} has {}Gi instead of {}Gi", name, disk.size_gib, node.spec->disk_gib),
                      {{"disk", in_gibibytes(disk.size_gib), in_gibibytes(node.spec->disk_gib)}}});
  }
}

const char* field_of(MachineSetting setting) {
  switch (setting) {
    case MachineSetting::secure_boot:
      return "secureBoot";
    case MachineSetting::dynamic_memory:
      return "dynamicMemory";
    case MachineSetting::checkpoints:
      return "checkpoints";
  }
  return "";
}

const char* trouble_with(MachineSetting setting) {
  switch (setting) {
    case MachineSetting::secure_boot:
      return "secure boot is on, and Talos does not start with it";
    case MachineSetting::dynamic_memory:
      return "dynamic memory is on, but Kubernetes needs all of the memory";
    case MachineSetting::checkpoints:
      return "checkpoints are on, but a cluster node must never go back to a checkpoint";
  }
  return "";
}

/// Settings that only change while the machine is off, or the others.
void wish_for_settings(const NodePlan& node, bool while_off, std::vector<Wish>& wishes) {
  ConfigureMachine configure{node.spec->name, node.machine->id, {}, ""};
  std::vector<Change> changes;
  std::vector<const char*> troubles;
  for (const MachineSetting setting : node.machine->unfit_settings) {
    if (needs_machine_off(setting) != while_off) {
      continue;
    }
    configure.settings.push_back(setting);
    changes.push_back({field_of(setting), "on", "off"});
    troubles.push_back(trouble_with(setting));
  }
  if (!changes.empty()) {
    wishes.push_back({std::move(configure), fmt::format("VM {}: {}", node.spec->name, fmt::join(troubles, "; ")),
                      std::move(changes)});
  }
}

/// What is to be changed while the machine is off.
std::vector<Wish> wishes_for_off(const NodePlan& node) {
  std::vector<Wish> wishes;
  wish_for_sizes(node, wishes);
  wish_for_disk(node, wishes);
  wish_for_settings(node, true, wishes);
  return wishes;
}

/// Removes the changes that a rule refuses, and adds them to the plan as refused.
void drop_refused(const Planning& planning, std::vector<Wish>& wishes) {
  std::erase_if(wishes, [&](Wish& wish) {
    auto refusal = planning.builder.why_refused(wish.op);
    if (refusal) {
      planning.builder.refuse(std::move(wish.op), std::move(*refusal));
    }
    return refusal.has_value();
  });
}

/// Drains the node if its pods can move to another one, and stops its machine.
Step stop(const Planning& planning, const Membership& membership, const Nodes& nodes, NodePlan& node,
          const std::string& reason) {
  const std::string& name = node.spec->name;
  StopMachine stop{name, node.machine->id};
  if (!planning.builder.why_refused(stop, &membership.settled)) {
    node.drained = plan_drain(planning, nodes, node, reason);
    node.led = plan_hand_over(planning, membership, node, reason, node.drained);
  }
  node.stopped = planning.builder.add({std::move(stop), reason, Impact::restart, {}, &membership.settled},
                                      {node.drained, node.led});
  for (Step first : {node.drained, node.led, node.stopped}) {
    node.disturbed = node.disturbed.exists() ? node.disturbed : first;
  }
  return node.stopped;
}

/// Plans the changes that need the VM off. Returns the last step, or none if there is nothing to change.
Step change_while_off(const Planning& planning, const Membership& membership, const Nodes& nodes, NodePlan& node) {
  refuse_to_shrink(planning, node);
  std::vector<Wish> wishes = wishes_for_off(node);
  drop_refused(planning, wishes);
  if (wishes.empty() || !may_be_stopped(planning, nodes, node)) {
    return {};
  }
  const std::string reason = wishes.front().reason;
  Step last = node.machine->power == Power::off ? Step{} : stop(planning, membership, nodes, node, reason);
  for (Wish& wish : wishes) {
    last = planning.builder.add({std::move(wish.op), wish.reason, Impact::restart, std::move(wish.changes)}, {last});
  }
  return last;
}

/// Plans the changes that a running VM takes: settings, and a network card without a switch, as after somebody removed
/// the switch and made another.
Step change_in_place(const Planning& planning, const NodePlan& node) {
  std::vector<Wish> wishes;
  wish_for_settings(node, false, wishes);
  if (node.machine->switch_name.empty()) {
    const std::string& wanted = planning.wanted.hyperv.switch_name;
    if (wishes.empty()) {
      wishes.push_back({ConfigureMachine{node.spec->name, node.machine->id, {}, ""}, "", {}});
    }
    Wish& wish = wishes.front();
    std::get<ConfigureMachine>(wish.op).switch_name = wanted;
    wish.reason = fmt::format("the network card of {} is connected to no switch", node.spec->name);
    wish.changes.push_back({"switch", Unset{}, wanted});
  }
  if (wishes.empty()) {
    return {};
  }
  Wish& wish = wishes.front();
  return planning.builder.add({std::move(wish.op), std::move(wish.reason), Impact::in_place, std::move(wish.changes)});
}

bool has_other_sizes(const NodePlan& node) {
  return node.machine->cpu_count != node.spec->cpu_count || node.machine->memory_mib != node.spec->memory_mib ||
         node.disk->size_gib < node.spec->disk_gib;
}

std::string power_word(Power power) {
  switch (power) {
    case Power::off:
      return "off";
    case Power::running:
      return "running";
    case Power::saved:
      return "saved";
    case Power::paused:
      return "paused";
    case Power::transition:
      return "changing its power state";
  }
  return "unknown";
}

}  // namespace

bool is_to_be_off(const Planning& planning, const NodePlan& node) {
  return std::ranges::any_of(wishes_for_off(node),
                             [&](const Wish& wish) { return !planning.builder.why_refused(wish.op); });
}

void bring_into_shape(const Planning& planning, const Membership& membership, const Nodes& nodes, NodePlan& node) {
  const Machine& machine = *node.machine;
  const Step in_place = change_in_place(planning, node);
  const Step changed = change_while_off(planning, membership, nodes, node);
  planning.builder.order(in_place, node.disturbed);
  if (node.disk->size_gib == 0 && machine.power != Power::off) {
    planning.builder.unknown(
        System::hyperv, fmt::format("the size of the disk of {} can't be read: check that the drive of {} is connected",
                                    node.spec->name, node.disk->path));
  }
  if (!changed.exists() && machine.power == Power::running) {
    node.running = machine.switch_name.empty() ? in_place : Step{};
    return;
  }
  std::vector<Change> changes;
  std::string reason =
      fmt::format("VM {} is stopped for its new {}", node.spec->name, has_other_sizes(node) ? "size" : "settings");
  if (machine.power != Power::running) {
    changes.push_back({"power", power_word(machine.power), "running", ChangeKind::power});
    reason = fmt::format("VM {} is {}", node.spec->name, power_word(machine.power));
  }
  node.boot = node.disk->was_booted ? Boot::restarts : Boot::blank;
  node.running = planning.builder.add({StartMachine{node.spec->name, machine.id}, reason, Impact::none, changes},
                                      {changed, in_place});
}

}  // namespace tbx
