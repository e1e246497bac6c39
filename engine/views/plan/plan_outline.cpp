#include "engine/views/plan/plan_outline.h"

#include <algorithm>
#include <array>
#include <unordered_map>
#include <unordered_set>

#include "engine/views/plan/step_folding.h"
#include "engine/views/plan/upgrade_sections.h"

namespace tbx {
namespace {

using Targets = std::unordered_set<std::string_view>;

/// Nodes that lose something and for which nothing is created or started: all their steps belong to the removal.
Targets leaving_nodes(const Plan& plan) {
  Targets leaving;
  for (const Action& action : plan.actions) {
    if (is_about_node(action.op) && traits_of(action.op).verb == Verb::remove) leaving.insert(target_of(action.op));
  }
  if (leaving.empty()) return leaving;
  for (const Action& action : plan.actions) {
    const bool stays = std::holds_alternative<CreateMachine>(action.op) ||
                       std::holds_alternative<StartMachine>(action.op) ||
                       std::holds_alternative<AwaitNode>(action.op) || std::holds_alternative<CreateDisk>(action.op);
    if (stays) leaving.erase(target_of(action.op));
  }
  return leaving;
}

/// Nodes that are unavailable for a while: all their steps belong to one change, from the drain to the last wait.
Targets disturbed_nodes(const Plan& plan, const UpgradeSections& upgrades) {
  Targets disturbed;
  for (ActionId id = 0; id < plan.actions.size(); ++id) {
    const Action& action = plan.actions[id];
    if (is_about_node(action.op) && action.impact >= Impact::restart && !upgrades.of_step[id])
      disturbed.insert(target_of(action.op));
  }
  return disturbed;
}

bool is_step_of_a_node(Phase phase) {
  return phase == Phase::machines || phase == Phase::talos || phase == Phase::etcd_and_kubernetes ||
         phase == Phase::nodes;
}

/// Phases that go through their nodes one after the other.
bool has_turns(Phase phase) { return phase == Phase::changes || phase == Phase::upgrades || phase == Phase::removal; }

/// Groups by target, in the order of their first steps.
class SectionBuilder {
 public:
  void add(ActionId id, const Op& op) {
    const std::string& target = target_of(op);
    const auto [found, is_new] = index_.try_emplace(target, groups_.size());
    if (is_new) groups_.push_back({target, false, {}, {}, 0, false});
    StepGroup& group = groups_[found->second];
    group.is_node = group.is_node || is_about_node(op);
    group.actions.push_back(id);
  }

  std::vector<StepGroup> take(Phase phase) {
    if (has_turns(phase)) return std::move(groups_);
    std::stable_sort(groups_.begin(), groups_.end(), [](const StepGroup& left, const StepGroup& right) {
      if (left.is_node != right.is_node) return left.is_node;
      return left.is_node ? natural_less(left.target, right.target) : left.actions.back() < right.actions.back();
    });
    return std::move(groups_);
  }

 private:
  std::unordered_map<std::string_view, std::size_t> index_;
  std::vector<StepGroup> groups_;
};

class OutlineBuilder {
 public:
  OutlineBuilder(const Plan& plan, Folding folding) : plan_(plan), folding_(folding) {}

  void add(Phase phase, std::string title, SectionBuilder& steps) {
    std::vector<StepGroup> groups = steps.take(phase);
    if (groups.empty()) return;
    if (folding_ == Folding::on) groups = folded(plan_, groups, has_turns(phase) ? Turns::shown : Turns::none);
    if (phase == Phase::removal && waits_for_others(groups)) title += ", after the remaining nodes are ready";
    const bool is_as_before = folding_ == Folding::on && phase == Phase::upgrades && !sections_.empty() &&
                              sections_.back().phase == Phase::upgrades &&
                              repeats(plan_, sections_.back().groups, groups);
    sections_.push_back({phase, std::move(title), is_as_before, std::move(groups)});
  }

  std::vector<PlanSection> take() { return std::move(sections_); }

 private:
  /// Whether a node of the section has to wait until something else is ready.
  bool waits_for_others(const std::vector<StepGroup>& groups) const {
    return std::ranges::any_of(groups, [&](const StepGroup& group) {
      return group.is_node && std::ranges::any_of(plan_.graph.before(group.actions.front()), [&](ActionId earlier) {
               return traits_of(plan_.actions[earlier].op).verb == Verb::wait;
             });
    });
  }

  const Plan& plan_;
  Folding folding_;
  std::vector<PlanSection> sections_;
};

}  // namespace

std::string_view title_of(Phase phase) {
  switch (phase) {
    case Phase::image_and_secrets:
      return "Image and secrets";
    case Phase::machines:
      return "Machines";
    case Phase::talos:
      return "Talos";
    case Phase::etcd_and_kubernetes:
      return "etcd and Kubernetes";
    case Phase::nodes:
      return "Nodes";
    case Phase::changes:
      return "Changes to running nodes";
    case Phase::upgrades:
      return "Upgrades";
    case Phase::addons:
      return "Addons";
    case Phase::routes_and_access:
      return "Routes and access";
    case Phase::removal:
      return "Removal";
  }
  return "";
}

bool only_comes_or_goes(const Action& action) {
  return action.changes.size() == 1 && (is_absent(action.changes.front().from) || is_absent(action.changes.front().to));
}

std::string_view symbol_of(Verb verb, const TextStyle& style) {
  switch (verb) {
    case Verb::create:
      return "+";
    case Verb::change:
      return "~";
    case Verb::remove:
      return "-";
    case Verb::wait:
      return style.ascii ? "." : "…";
  }
  return " ";
}

bool is_about_node(const Op& op) { return traits_of(op).about == About::node; }

std::vector<PlanSection> outline_of(const Plan& plan, Folding folding) {
  constexpr auto phase_count = static_cast<std::size_t>(Phase::removal) + 1;
  const UpgradeSections upgrade = upgrade_sections_of(plan);
  const Targets leaving = leaving_nodes(plan);
  const Targets disturbed = disturbed_nodes(plan, upgrade);
  std::array<SectionBuilder, phase_count> by_phase;
  std::vector<SectionBuilder> by_release(upgrade.titles.size());
  for (ActionId id = 0; id < plan.actions.size(); ++id) {
    const Op& op = plan.actions[id].op;
    Phase phase = traits_of(op).phase;
    if (leaving.contains(target_of(op)))
      phase = Phase::removal;
    else if (is_step_of_a_node(phase) && disturbed.contains(target_of(op)))
      phase = Phase::changes;
    SectionBuilder& place =
        upgrade.of_step[id] ? by_release[*upgrade.of_step[id]] : by_phase[static_cast<std::size_t>(phase)];
    place.add(id, op);
  }
  OutlineBuilder outline(plan, folding);
  for (std::size_t i = 0; i < phase_count; ++i) {
    const auto phase = static_cast<Phase>(i);
    outline.add(phase, std::string(title_of(phase)), by_phase[i]);
    for (std::size_t release = 0; phase == Phase::upgrades && release < by_release.size(); ++release) {
      outline.add(phase, upgrade.titles[release], by_release[release]);
    }
  }
  return outline.take();
}

}  // namespace tbx
