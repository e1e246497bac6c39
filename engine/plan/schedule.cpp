#include "engine/plan/schedule.h"

#include <algorithm>

#include "specs/base/assertion.h"

namespace tbx {
namespace {

std::size_t system_index(std::size_t kind) { return static_cast<std::size_t>(all_ops.rows[kind].system); }

}  // namespace

Schedule::Schedule(const Plan& plan, int parallel)
    : plan_(plan),
      parallel_(static_cast<std::size_t>(std::max(parallel, 0))),
      states_(plan.actions.size(), State::waiting),
      waiting_on_(plan.actions.size(), 0),
      remaining_seconds_(plan.graph.longest_paths(estimated_seconds(plan))) {
  for (const ActionId action : plan.graph.descendants(plan.blocked)) states_[action] = State::blocked;
  for (ActionId action = 0; action < states_.size(); ++action) {
    waiting_on_[action] = plan.graph.before(action).size();
    if (std::ranges::find(kinds_, kind_of(action)) == kinds_.end()) kinds_.push_back(kind_of(action));
    if (states_[action] == State::waiting && waiting_on_[action] == 0) {
      make_ready(action);
    }
  }
}

void Schedule::make_ready(ActionId action) {
  states_[action] = State::ready;
  ready_[kind_of(action)].push({remaining_seconds_[action], action});
}

bool Schedule::has_room(std::size_t kind) const {
  const OpTraits& traits = all_ops.rows[kind];
  return running_of_kind_[kind] < traits.parallel_limit &&
         running_of_system_[system_index(kind)] < parallel_limit(traits.system);
}

std::optional<ActionId> Schedule::next() {
  if (is_stopping_ || (parallel_ != 0 && running_count_ >= parallel_)) {
    return std::nullopt;
  }
  std::optional<std::size_t> best;
  for (const std::size_t kind : kinds_) {
    if (!ready_[kind].empty() && has_room(kind) && (!best || ready_[*best].top() < ready_[kind].top())) {
      best = kind;
    }
  }
  if (!best) {
    return std::nullopt;
  }
  ActionId action = ready_[*best].top().action;
  ready_[*best].pop();
  states_[action] = State::running;
  ++running_of_kind_[*best];
  ++running_of_system_[system_index(*best)];
  ++running_count_;
  return action;
}

void Schedule::leave(ActionId action, State state) {
  if (states_[action] == State::running) {
    --running_of_kind_[kind_of(action)];
    --running_of_system_[system_index(kind_of(action))];
    --running_count_;
  }
  states_[action] = state;
}

void Schedule::pause(ActionId running) {
  TBX_ASSERT(states_[running] == State::running, "an action that does not run was paused");
  leave(running, State::paused);
}

void Schedule::resume(ActionId paused) {
  TBX_ASSERT(states_[paused] == State::paused, "an action that is not paused was resumed");
  make_ready(paused);
}

void Schedule::succeed(ActionId running) {
  TBX_ASSERT(states_[running] == State::running, "an action that does not run was reported as done");
  leave(running, State::finished);
  for (ActionId after : plan_.graph.after(running)) {
    if (--waiting_on_[after] == 0 && states_[after] == State::waiting) {
      make_ready(after);
    }
  }
}

std::vector<Skipped> Schedule::fail(ActionId started) {
  TBX_ASSERT(states_[started] == State::running || states_[started] == State::paused,
             "an action that was not started was reported as failed");
  leave(started, State::finished);
  std::vector<Skipped> skipped;
  for (const ActionId action : plan_.graph.descendants({started})) {
    if (states_[action] != State::waiting) continue;
    states_[action] = State::skipped;
    skipped.push_back({action, started});
  }
  return skipped;
}

}  // namespace tbx
