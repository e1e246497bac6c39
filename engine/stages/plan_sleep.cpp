// Plans `tbx stop`, which shuts down all VMs of a cluster: first the workers with their pods, then the control planes.
#include <algorithm>

#include <fmt/format.h>

#include "engine/rules/membership_rules.h"
#include "engine/stages/planning_parts.h"

namespace tbx {

namespace {

/// A saved VM takes no memory, and would have to be resumed before it could shut down.
bool takes_memory(const Machine& machine) { return machine.power != Power::off && machine.power != Power::saved; }

/// Waits for nodes that are still starting, because the rule needs their answers. Returns false if there are none.
bool await_answers(PlanBuilder& builder) {
  const Ownership& ours = builder.ours();
  const bool is_etcd_hidden = hides_its_members(builder.question(ours.found().etcd));
  bool any = false;
  for (const Machine& machine : ours.found().host.machines) {
    const std::string& name = machine.name;
    const TalosNode* talos = talos_node(ours.found(), name);
    const bool is_seen = machine.power == Power::running && ours.is_ours(machine) && talos != nullptr &&
                         talos->presence == Presence::present;
    if (is_seen && talos->stage == TalosStage::unreachable) {
      builder.add({AwaitAddress{name}, fmt::format("{} runs, but does not answer yet", name)});
      any = true;
    } else if (is_seen && is_etcd_hidden && talos->stage == TalosStage::booting &&
               is_control_plane(ours.wanted(), machine)) {
      builder.add({AwaitTalos{name}, fmt::format("{} is starting", name)});
      any = true;
    }
  }
  return any;
}

Step mark_asleep(PlanBuilder& builder) {
  const Ownership& ours = builder.ours();
  const std::string& cluster = ours.wanted().name;
  // A half-made VM has no notes to write into.
  const bool is_marked = std::ranges::none_of(ours.found().host.machines, [&](const Machine& machine) {
    return ours.is_ours(machine) && !machine.mark.bios_guid.empty() && !machine.mark.is_asleep;
  });
  if (is_marked) {
    return {};
  }
  return builder.add({MarkAsleep{cluster},
                      "so that the VMs stay off until you run tbx start",
                      Impact::none,
                      {{"state", "awake", "asleep"}}});
}

std::vector<Step> stop_all(PlanBuilder& builder, Role role, const std::vector<Step>& before) {
  const Ownership& ours = builder.ours();
  std::vector<Step> stops;
  for (const Machine& machine : ours.found().host.machines) {
    const bool has_role = is_control_plane(ours.wanted(), machine) == (role == Role::control_plane);
    if (!has_role || !takes_memory(machine) || !ours.is_ours(machine)) {
      continue;
    }
    stops.push_back(builder.add({StopMachine{machine.name, machine.id},
                                 "the whole cluster shuts down",
                                 Impact::disruptive,
                                 {{"power", "running", "off", ChangeKind::power}}}));
    for (Step step : before) {
      builder.order(step, stops.back());
    }
  }
  return stops;
}

}  // namespace

Plan make_sleep_plan(const ClusterSpec& wanted, const Observed& found) {
  PlanBuilder builder(wanted, found, Purpose::sleep);
  const bool may_begin = foundations_known(wanted, found, builder) && !may_be_of_another_folder(found, builder);
  if (!may_begin || (!is_asleep(builder.ours()) && await_answers(builder))) {
    return std::move(builder).finish();
  }
  std::vector<Step> before{mark_asleep(builder)};
  const std::vector<Step> workers = stop_all(builder, Role::worker, before);
  before.insert(before.end(), workers.begin(), workers.end());
  stop_all(builder, Role::control_plane, before);
  return std::move(builder).finish();
}

}  // namespace tbx
