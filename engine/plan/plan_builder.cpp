#include "engine/plan/plan_builder.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string_view>
#include <unordered_map>

#include "engine/rules/rule_names.h"
#include "specs/base/assertion.h"

namespace tbx {

namespace {

struct SameThing {
  std::size_t kind;
  std::string_view target;
  bool operator==(const SameThing&) const = default;
};

struct HashOfThing {
  std::size_t operator()(const SameThing& thing) const {
    return std::hash<std::string_view>{}(thing.target) * 67 + thing.kind;
  }
};

void count_turns(std::vector<Action>& actions) {
  std::unordered_map<SameThing, int, HashOfThing> turns;
  turns.reserve(actions.size());
  for (Action& action : actions) {
    action.turn = ++turns[{action.op.index(), target_of(action.op)}];
  }
}

void renumber(PlanTrace* trace, const std::vector<ActionId>& new_id) {
  if (trace == nullptr) {
    return;
  }
  std::map<ActionId, ForeseenFacts> renumbered;
  for (auto& [old, facts] : trace->actions) {
    renumbered.emplace(new_id[old], std::move(facts));
  }
  trace->actions = std::move(renumbered);
}

std::string text_of(const Cycle& cycle, const std::deque<Action>& actions) {
  std::string text;
  for (const ActionId action : cycle.path) text += (text.empty() ? "" : " after ") + id_of(actions[action].op);
  return text;
}

bool foresees_something(const Draft& draft) { return draft.etcd != nullptr || draft.talos != nullptr; }

ForeseenFacts facts_of(const Draft& draft) {
  ForeseenFacts facts;
  if (draft.etcd != nullptr) {
    facts.etcd = *draft.etcd;
  }
  if (draft.talos != nullptr) {
    facts.talos = *draft.talos;
  }
  return facts;
}

}  // namespace

PlanBuilder::PlanBuilder(const ClusterSpec& wanted, const Observed& found, Purpose purpose, PlanTrace* trace)
    : wanted_(wanted), found_(found), trace_(trace), ours_(wanted, found, Ownership::Lookups::often) {
  plan_.cluster = wanted.name;
  plan_.purpose = purpose;
}

Step PlanBuilder::add(Draft draft, std::initializer_list<Step> after) {
  // What waits for something refused is not started anyway: one refusal says it, not one for each step of the way.
  bool waits_in_vain = std::ranges::any_of(after, [&](Step before) { return waits_for_refused(before); });
  const bool is_traced = trace_ != nullptr && foresees_something(draft);
  if (auto refusal = waits_in_vain
                         ? std::nullopt
                         : tbx::refuse(draft.op, wanted_, found_, plan_.purpose, {draft.etcd, draft.talos, &ours_})) {
    if (is_traced) {
      trace_->refused.emplace(plan_.refused.size(), facts_of(draft));
    }
    return refuse(std::move(draft.op), std::move(*refusal));
  }
  auto id = static_cast<ActionId>(actions_.size());
  if (is_traced) {
    trace_->actions.emplace(id, facts_of(draft));
  }
  actions_.push_back({std::move(draft.op), std::move(draft.reason), draft.impact, std::move(draft.changes)});
  waits_for_refused_.push_back(false);
  places_.push_back({false, id});
  Step step{static_cast<std::uint32_t>(places_.size() - 1)};
  for (Step before : after) {
    order(before, step);
  }
  order(before_rest_, step);
  return step;
}

std::optional<Refusal> PlanBuilder::why_refused(const Op& op, const EtcdState* etcd, const TalosReleases* talos) const {
  return tbx::refuse(op, wanted_, found_, plan_.purpose, {etcd, talos, &ours_});
}

Step PlanBuilder::refuse(Op op, Refusal refusal) {
  TBX_ASSERT(is_rule_name(refusal.rule), "an action was refused by an unknown safety rule");
  plan_.refused.push_back({std::move(op), std::move(refusal.rule), std::move(refusal.reason)});
  places_.push_back({true, 0});
  return Step{static_cast<std::uint32_t>(places_.size() - 1)};
}

void PlanBuilder::order(Step before, Step after) {
  if (!before.exists() || !after.exists() || places_[after.index].is_refused) {
    return;
  }
  ActionId waiting = places_[after.index].action;
  if (waits_for_refused(before)) {
    waits_for_refused_[waiting] = true;
  }
  if (!places_[before.index].is_refused) {
    edges_.push_back({places_[before.index].action, waiting});
  }
}

bool PlanBuilder::waits_for_refused(Step step) const {
  return step.exists() && (places_[step.index].is_refused || waits_for_refused_[places_[step.index].action]);
}

void PlanBuilder::unknown(System system, std::string reason) {
  Unknown entry{system, std::move(reason)};
  if (std::ranges::find(plan_.unknown, entry) == plan_.unknown.end()) {
    plan_.unknown.push_back(std::move(entry));
  }
}

Plan PlanBuilder::finish() && {
  const auto graph = Dag::from(actions_.size(), std::move(edges_));
  TBX_ASSERT(graph.has_value(),
             ("the actions of the plan wait for one another in a circle: " + text_of(graph.error(), actions_)).c_str());

  const std::vector<ActionId> order = graph->order();
  std::vector<ActionId> new_id(order.size());
  std::vector<ActionId> waiting_in_vain;
  plan_.actions.reserve(order.size());
  for (const ActionId old : order) {
    new_id[old] = static_cast<ActionId>(plan_.actions.size());
    if (waits_for_refused_[old]) waiting_in_vain.push_back(new_id[old]);
    plan_.actions.push_back(std::move(actions_[old]));
  }
  renumber(trace_, new_id);
  count_turns(plan_.actions);
  plan_.graph = graph->renumbered(order);
  plan_.blocked = plan_.graph.descendants(waiting_in_vain);
  return std::move(plan_);
}

}  // namespace tbx
