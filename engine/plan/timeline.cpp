#include "engine/plan/timeline.h"

#include <algorithm>
#include <functional>
#include <queue>

namespace tbx {

Timeline timeline_of(const Plan& plan, int parallel, const HostTimes& times) {
  struct Running {
    double until;
    ActionId action;
    bool operator>(const Running& other) const {
      return until != other.until ? until > other.until : action > other.action;
    }
  };
  constexpr ActionId nothing = ~ActionId{0};
  Schedule schedule(plan, parallel);
  Timeline timeline{std::vector<double>(plan.actions.size(), -1), estimated_seconds(plan, times), {}, 0};
  // For each action, the action that it last waited for: either a dependency, or one that freed a parallel slot.
  std::vector<ActionId> waited_for(plan.actions.size(), nothing);
  std::priority_queue<Running, std::vector<Running>, std::greater<>> running;
  ActionId last = nothing;
  while (true) {
    while (auto action = schedule.next()) {
      timeline.starts[*action] = timeline.total_seconds;
      waited_for[*action] = last;
      running.push({timeline.total_seconds + timeline.seconds[*action], *action});
    }
    if (running.empty()) {
      break;
    }
    last = running.top().action;
    timeline.total_seconds = running.top().until;
    schedule.succeed(last);
    running.pop();
  }
  for (; last != nothing; last = waited_for[last]) {
    timeline.chain.push_back(last);
  }
  std::ranges::reverse(timeline.chain);
  return timeline;
}

}  // namespace tbx
