#include "engine/adopt/take_over.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/adopt/adoption.h"
#include "engine/facts/ownership.h"
#include "engine/plan/plan_builder.h"
#include "specs/base/text_layout.h"

namespace tbx {

namespace {

/// Whether the host reported its VMs. If it did not, the plan records the host as unknown.
bool is_host_known(const Observed& found, PlanBuilder& builder) {
  if (found.host.presence == Presence::present) return true;
  builder.unknown(System::hyperv, found.host.reason);
  return false;
}

}  // namespace

Mark mark_after_adoption(const FoundCluster& cluster, const FoundNode& found, const ClusterSpec& wanted,
                         const NodeSpec& node) {
  Mark mark;
  mark.made_from = wanted.file;
  mark.cluster = cluster.name;
  mark.cluster_id = cluster.id;
  mark.node = node.name;
  mark.mac = found.machine.mac;
  mark.bios_guid = found.machine.bios_guid;
  mark.bootstrap = BootstrapMark::bootstrapped;
  mark.is_protected = true;
  mark.role = node.role == Role::control_plane ? RoleMark::control_plane : RoleMark::worker;
  mark.pool = node.pool;
  mark.host_name = found.talos.hostname == node.name ? "" : found.talos.hostname;
  mark.adopted_disk = found.machine.disk_path;
  return mark;
}

std::vector<AdoptMachine> adoptions_of(const FoundCluster& cluster, const ClusterSpec& wanted) {
  std::vector<AdoptMachine> adoptions;
  const std::vector<std::string> names = names_by_tbx(cluster);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const FoundNode& node = cluster.nodes[i];
    const NodeSpec* spec = wanted_node(wanted, names[i]);
    if (spec == nullptr) continue;
    adoptions.push_back({spec->name, node.machine.id, mark_after_adoption(cluster, node, wanted, *spec)});
  }
  return adoptions;
}

Plan make_adoption_plan(const std::vector<AdoptMachine>& adoptions, const ClusterSpec& wanted, const Observed& found) {
  PlanBuilder builder(wanted, found, Purpose::converge);
  if (!is_host_known(found, builder)) return std::move(builder).finish();
  Step last;
  for (const AdoptMachine& op : adoptions) {
    const Machine* machine = builder.ours().machine(op.target);
    if (machine != nullptr && machine->id == op.machine_id) continue;
    const Machine* there = machine_by_id(found.host, op.machine_id, op.target);
    last = builder.add({op,
                        fmt::format("the VM {} is a node of {}, but is not yet marked as such in its Hyper-V notes",
                                    printable(there == nullptr ? op.target : there->name), wanted.name),
                        Impact::none,
                        {{"notes", "as scripts left them", "of " + wanted.name}}},
                       {last});
  }
  return std::move(builder).finish();
}

bool is_part_of_adoption(const Plan& first_plan) {
  return first_plan.complete() && first_plan.refused.empty() &&
         std::ranges::all_of(first_plan.actions,
                             [](const Action& action) { return action.impact <= Impact::in_place; });
}

Plan make_release_plan(const ClusterSpec& wanted, const Observed& found) {
  PlanBuilder builder(wanted, found, Purpose::converge);
  if (!is_host_known(found, builder)) return std::move(builder).finish();
  const Ownership& ours = builder.ours();
  Step last;
  // The VMs that tbx made come first, so that their refusal blocks the release of all others.
  for (const bool is_adopted : {false, true}) {
    for (const Machine& machine : found.host.machines) {
      if (!ours.is_ours(machine) || machine.mark.adopted_disk.empty() == is_adopted) continue;
      last = builder.add({ReleaseMachine{machine.name, machine.id},
                          fmt::format("{} was taken over by tbx adopt", machine.name),
                          Impact::none,
                          {{"notes", "of " + wanted.name, "as before"}}},
                         {last});
    }
  }
  return std::move(builder).finish();
}

}  // namespace tbx
