#include "providers/sim/check/checkers.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/own_switch.h"
#include "providers/sim/world/state.h"

namespace tbx::sim {

namespace {

bool is_wanted(const ClusterSpec& spec, const std::string& node) {
  return std::ranges::find(spec.nodes, node, &NodeSpec::name) != spec.nodes.end();
}

bool has_member(const World& world, const std::string& cluster, const std::string& node) {
  const SimCluster* found = cluster_named(world, cluster);
  return found != nullptr && !member_of_node(*found, node).empty();
}

bool disrupts(const Op& op) {
  if (const auto* config = std::get_if<ApplyConfig>(&op)) {
    return config->mode == ConfigMode::reboot;
  }
  return std::holds_alternative<StopMachine>(op) || std::holds_alternative<DeleteMachine>(op) ||
         std::holds_alternative<DeleteDisk>(op) || std::holds_alternative<ResizeMachine>(op) ||
         std::holds_alternative<UpgradeTalos>(op);
}

/// Nodes whose member of etcd lives.
std::set<std::string> living_members(const World& world, const std::string& cluster) {
  std::set<std::string> nodes;
  const SimCluster* found = cluster_named(world, cluster);
  if (found != nullptr) {
    for (const auto& [id, member] : found->members) {
      if (member_lives(world, cluster, id)) {
        nodes.insert(member.node);
      }
    }
  }
  return nodes;
}

std::string leading_node(const World& world, const std::string& cluster) {
  std::string leader = leader_of(world, cluster);
  return leader.empty() ? "" : cluster_named(world, cluster)->members.at(leader).node;
}

int disks_with_data(const World& world, const std::string& cluster) {
  return static_cast<int>(std::ranges::count_if(world.disks, [&](const auto& disk) {
    return disk.second.installed.cluster == cluster && disk.second.installed.etcd_incarnation > 0;
  }));
}

/// The disk under this key is gone, and not only told under another one, as where its machine is given back.
bool is_deleted(const Step& step, const std::string& key) {
  const auto was = step.before.disks.find(key);
  return was != step.before.disks.end() && !step.after.disks.contains(key) &&
         std::ranges::none_of(step.after.disks, [&](const auto& each) { return each.second.id == was->second.id; });
}

/// Under another name, as where it is given back.
bool lives_on(const SimMachine& machine, const World& after) {
  return std::ranges::any_of(after.machines, [&](const auto& each) { return each.second.id == machine.id; });
}

}  // namespace

void Checkers::report(const World& world, std::string rule, std::string what) {
  violations_.push_back({std::move(rule), std::move(what), world.clock.now_seconds});
}

void Checkers::after(const Step& step) {
  if (step.op != nullptr && std::holds_alternative<ReleaseMachine>(*step.op)) {
    // What is given back lives on, and the world no longer tells of its etcd.
    check_foreign(step);
    check_host_names(step);
    return check_protection(step);
  }
  check_quorum(step);
  check_leadership(step);
  check_disruptions(step);
  check_bootstraps(step);
  if (step.op != nullptr) {
    check_foreign(step);
    check_host_names(step);
    check_installed_by_others(step);
    check_protection(step);
    check_sleep(step);
    check_data(step);
    check_switches(step);
  }
}

/// Nobody did it; or a member that lived when the op was started, and that it is not about, has died since.
bool Checkers::lost_meanwhile(const Step& step) const {
  if (step.op == nullptr) {
    return true;
  }
  auto started = alive_at_start_.find(id_of(*step.op));
  if (started == alive_at_start_.end()) {
    return false;
  }
  std::set<std::string> alive = living_members(step.before, spec_.name);
  return std::ranges::any_of(
      started->second, [&](const std::string& node) { return node != target_of(*step.op) && !alive.contains(node); });
}

/// A quorum that a disturbance took is not ours to answer for, until it is there again.
void Checkers::check_quorum(const Step& step) {
  bool had = has_quorum(step.before, spec_.name);
  bool has = has_quorum(step.after, spec_.name);
  lost_by_disturbance_ = !has && (lost_by_disturbance_ || (had && lost_meanwhile(step)));
  bool ours = had && !has && step.op != nullptr && traits_of(purpose_).keeps_running;
  const SimCluster* cluster = cluster_named(step.after, spec_.name);
  bool is_single = cluster != nullptr && cluster->members.size() <= 1;
  // With one member a pause is all that happens, as long as its data stays.
  if (ours && !lost_by_disturbance_ && !(is_single && disks_with_data(step.after, spec_.name) > 0)) {
    report(step.after, "quorum", fmt::format("{} made etcd lose its quorum", id_of(*step.op)));
  }
}

/// A control plane that we stopped has to live again before the next one is stopped, whichever op does it.
void Checkers::check_disruptions(const Step& step) {
  if (!traits_of(purpose_).keeps_running) {
    return;
  }
  std::set<std::string> alive = living_members(step.after, spec_.name);
  std::erase_if(disrupted_, [&](const std::string& node) {
    return alive.contains(node) || !has_member(step.after, spec_.name, node);
  });
  if (step.op == nullptr) {
    return;
  }
  for (const std::string& node : living_members(step.before, spec_.name)) {
    if (alive.contains(node) || !has_member(step.after, spec_.name, node)) {
      continue;
    }
    for (const std::string& other : disrupted_) {
      report(step.after, "one-disruption",
             fmt::format("{} stopped {} before {} was back", id_of(*step.op), node, other));
    }
    disrupted_.insert(node);
  }
}

/// A leader that we take away without a word costs the others an election, during which nobody writes. One that came to
/// lead while the op ran, since another died, is not our doing.
void Checkers::check_leadership(const Step& step) {
  if (step.op == nullptr || !traits_of(purpose_).keeps_running) {
    return;
  }
  const std::string& node = target_of(*step.op);
  if (std::holds_alternative<HandOverLeadership>(*step.op)) {
    led_over_.insert(node);
    return;
  }
  std::set<std::string> alive = living_members(step.before, spec_.name);
  if (!alive.contains(node) || living_members(step.after, spec_.name).contains(node)) {
    return;
  }
  auto started = leader_at_start_.find(id_of(*step.op));
  bool led =
      leading_node(step.before, spec_.name) == node && (started == leader_at_start_.end() || started->second == node);
  if (led && alive.size() > 1 && !led_over_.contains(node)) {
    report(step.after, "leadership", fmt::format("{} stopped or removed the leader of etcd", id_of(*step.op)));
  }
  led_over_.erase(node);
}

void Checkers::check_bootstraps(const Step& step) {
  const SimCluster* before = cluster_named(step.before, spec_.name);
  const SimCluster* after = cluster_named(step.after, spec_.name);
  int was = before == nullptr ? 0 : before->facts.bootstraps;
  int is = after == nullptr ? 0 : after->facts.bootstraps;
  if (is > was && was > 0) {
    report(step.after, "bootstrap-once", fmt::format("etcd was bootstrapped {} times instead of once", is));
  }
}

/// Whatever the file says now: what was protected at any time of the run stays until another one. A disk that nothing
/// ever ran from holds nothing.
void Checkers::check_protection(const Step& step) {
  for (const auto& [key, disk] : step.before.disks) {
    if (disk.mark.is_protected && disk.was_booted) protected_disks_.insert(key);
  }
  for (const std::string& key : protected_disks_) {
    if (is_deleted(step, key)) {
      report(step.after, "protected", fmt::format("{} deleted the protected disk {}", id_of(*step.op), key));
    }
  }
  for (const auto& [key, machine] : step.before.machines) {
    const bool was_protected = step.before.disks.contains(machine.disk) && protected_disks_.contains(machine.disk);
    if (was_protected && !step.after.machines.contains(key) && !lives_on(machine, step.after)) {
      report(step.after, "protected", fmt::format("{} deleted the protected VM {}", id_of(*step.op), machine.name));
    }
  }
}

/// The marks say so before the first VM stops, and no longer when the first one starts: else whoever is cut off in
/// between leaves a cluster that the next apply takes for broken, or for asleep.
void Checkers::check_sleep(const Step& step) {
  const bool is_asleep = std::ranges::any_of(step.before.machines, [&](const auto& each) {
    return each.second.mark.cluster == spec_.name && each.second.mark.is_asleep;
  });
  if (is_asleep && std::holds_alternative<StartMachine>(*step.op)) {
    report(step.after, "asleep", fmt::format("{} ran although the cluster is marked as stopped", id_of(*step.op)));
  }
  if (!is_asleep && purpose_ == Purpose::sleep && std::holds_alternative<StopMachine>(*step.op)) {
    report(step.after, "asleep", fmt::format("{} ran before the cluster was marked as stopped", id_of(*step.op)));
  }
}

/// The last data of etcd, and what the file still names.
void Checkers::check_data(const Step& step) {
  if (traits_of(purpose_).deletes_all) {
    return;
  }
  if (disks_with_data(step.before, spec_.name) > 0 && disks_with_data(step.after, spec_.name) == 0) {
    report(step.after, "still-wanted", fmt::format("{} deleted the only copy of etcd's data", id_of(*step.op)));
  }
  const std::string& node = target_of(*step.op);
  bool deletes = std::holds_alternative<DeleteMachine>(*step.op) || std::holds_alternative<DeleteDisk>(*step.op);
  if (deletes && is_wanted(spec_, node) && step.before != step.after) {
    deleted_.insert(node);
  }
}

/// Nodes on different switches don't see one another: nothing else is changed until all are on one.
void Checkers::check_switches(const Step& step) {
  std::set<bool> sides;
  for (const auto& [key, machine] : step.before.machines) {
    const bool is_whole = machine.mark.cluster == spec_.name && !machine.mark.bios_guid.empty();
    if (is_whole) sides.insert(is_on_own_switch(machine));
  }
  const bool ends_it = std::holds_alternative<ConnectNodes>(*step.op) || purpose_ != Purpose::converge;
  if (sides.size() > 1 && !ends_it && step.before != step.after) {
    report(step.after, "apart", fmt::format("{} ran while the nodes were on different switches", id_of(*step.op)));
  }
}

void Checkers::before_start(const World& world, const Op& op, const std::vector<const Op*>& running) {
  std::set<std::string> alive = living_members(world, spec_.name);
  alive_at_start_[id_of(op)] = alive;
  leader_at_start_[id_of(op)] = leading_node(world, spec_.name);
  if (!traits_of(purpose_).keeps_running || !disrupts(op)) {
    return;
  }
  // Nothing is taken from a member that is down already.
  if (!alive.contains(target_of(op))) {
    return;
  }
  for (const Op* other : running) {
    if (disrupts(*other) && target_of(*other) != target_of(op) && alive.contains(target_of(*other))) {
      report(world, "one-disruption", fmt::format("{} started while {} was still running", id_of(op), id_of(*other)));
    }
  }
}

void Checkers::at_end(const World& world) {
  for (const std::string& node : deleted_) {
    if (node_machine(world, spec_.name, node) == nullptr) {
      report(world, "still-wanted", fmt::format("{} was deleted, although it is still in the file", node));
    }
  }
}

void Checkers::check_second_plan(const World& world, const Plan& plan) {
  if (!plan.converged()) {
    std::string first = plan.actions.empty() ? "refused or unchecked steps" : id_of(plan.actions.front().op);
    report(world, "second-plan", fmt::format("apply said that nothing is left to do, but a second plan has {}", first));
  }
}

}  // namespace tbx::sim
