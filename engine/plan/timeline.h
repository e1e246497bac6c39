// Predicts when each action of a plan starts, and which actions decide when the plan ends.
#pragma once

#include <vector>

#include "engine/plan/plan.h"
#include "engine/plan/schedule.h"

namespace tbx {

struct Timeline {
  std::vector<double> starts;   ///< each action's start in seconds; -1 if it is blocked and never starts
  std::vector<double> seconds;  ///< each action's duration
  std::vector<ActionId> chain;  ///< the critical path, in order: each action starts when the one before it ends
  double total_seconds = 0;

  bool starts_at_all(ActionId action) const { return starts[action] >= 0; }
  double end_of(ActionId action) const { return starts[action] + seconds[action]; }
};

/// `parallel` means the same as in Schedule.
Timeline timeline_of(const Plan& plan, int parallel = 0, const HostTimes& times = {});

}  // namespace tbx
