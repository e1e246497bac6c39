#include "engine/plan/comeback.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "engine/plan/plan_builder.h"

namespace tbx {

namespace {

bool has_failed(const FailedChanges& changes, const Op& op) {
  return std::ranges::find(changes.failed, id_of(op)) != changes.failed.end();
}

/// Whether the plan would start the node, and no refusal keeps it from that.
bool is_to_start(const Plan& plan, const std::string& node) {
  for (ActionId id = 0; id < plan.actions.size(); ++id) {
    const auto* start = std::get_if<StartMachine>(&plan.actions[id].op);
    if (start != nullptr && start->target == node) {
      return !std::ranges::binary_search(plan.blocked, id);
    }
  }
  return false;
}

class Comeback {
 public:
  Comeback(const ClusterSpec& wanted, const FailedChanges& changes)
      : wanted_(wanted), changes_(changes), builder_(wanted, changes.now, Purpose::converge) {}

  Plan plan() && {
    for (const NodeSpec& node : wanted_.nodes) {
      const Machine* machine = our_machine(changes_.now, wanted_, node.name);
      if (machine != nullptr && machine->power == Power::off && is_to_start(changes_.left, node.name)) {
        bring_back(node, *machine);
      }
    }
    return std::move(builder_).finish();
  }

 private:
  void bring_back(const NodeSpec& node, const Machine& machine) {
    const bool has_failed_to_change = has_failed(changes_, ResizeMachine{node.name, "", 0, 0}) ||
                                      has_failed(changes_, GrowDisk{node.name, "", 0}) ||
                                      has_failed(changes_, ConfigureMachine{node.name, "", {}, ""});
    const bool has_failed_to_start = has_failed(changes_, StartMachine{node.name, ""});
    const Step resized = has_failed_to_start ? give_back_sizes(machine) : Step{};
    if (has_failed_to_change || resized.exists()) {
      start(node, machine, resized);
    }
  }

  /// Sets CPUs and memory back to what the machine had. None: they did not change.
  Step give_back_sizes(const Machine& machine) {
    const Machine* before = machine_by_id(changes_.before.host, machine.id, machine.name);
    if (before == nullptr || (before->cpu_count == machine.cpu_count && before->memory_mib == machine.memory_mib)) {
      return {};
    }
    return builder_.add(
        {ResizeMachine{machine.name, machine.id, before->cpu_count, before->memory_mib},
         fmt::format("{} failed to start with its new memory and CPUs, so it gets the old ones back", machine.name),
         Impact::none,
         {{"cpus", machine.cpu_count, before->cpu_count},
          {"memory", in_mebibytes(machine.memory_mib), in_mebibytes(before->memory_mib)}}});
  }

  /// Starts the machine, and waits until the node accepts pods again, if it did before.
  void start(const NodeSpec& node, const Machine& machine, Step resized) {
    const std::string& name = node.name;
    const std::string reason =
        fmt::format("the change of {0} failed, so {0} is started again without this change", name);
    const Step started = builder_.add({StartMachine{name, machine.id}, reason}, {resized});
    const Step address = builder_.add({AwaitAddress{name}, reason}, {started});
    Step last = builder_.add({AwaitTalos{name}, reason}, {address});
    if (kubernetes_node(changes_.before.kubernetes, name) == nullptr) {
      return;
    }
    if (node.role == Role::control_plane) {
      last = builder_.add({AwaitApi{wanted_.name}, reason}, {last});
    }
    last = builder_.add({AwaitNode{name}, reason}, {last});
    builder_.add({UncordonNode{name}, reason, Impact::in_place}, {last});
  }

  const ClusterSpec& wanted_;
  const FailedChanges& changes_;
  PlanBuilder builder_;
};

}  // namespace

Plan plan_comeback(const ClusterSpec& wanted, const FailedChanges& changes) { return Comeback(wanted, changes).plan(); }

}  // namespace tbx
