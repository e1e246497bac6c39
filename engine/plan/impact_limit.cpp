#include "engine/plan/impact_limit.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "specs/base/described.h"

namespace tbx {

Impact disturbance_of(const Action& action) {
  return std::holds_alternative<DrainNode>(action.op) ? std::min(action.impact, Impact::restart) : action.impact;
}

Impact disturbance_of(const Plan& plan) {
  Impact most = Impact::none;
  for (const Action& action : plan.actions) most = std::max(most, disturbance_of(action));
  return most;
}

Plan limited_to(Plan plan, Impact at_most) {
  if (disturbance_of(plan) <= at_most) return plan;
  for (const Action& action : plan.actions) {
    if (disturbance_of(action) <= at_most) continue;
    plan.refused.push_back(
        {action.op, "at-most",
         fmt::format("the impact of this step is {}, and the highest impact that you allowed (--at-most, or --may of "
                     "tbx watch) is {}, so tbx does not run any step of this plan",
                     enum_name(action.impact), enum_name(at_most))});
  }
  plan.blocked.resize(plan.actions.size());
  std::iota(plan.blocked.begin(), plan.blocked.end(), ActionId{0});
  return plan;
}

Planner always_limited_to(Planner planner, Impact at_most) {
  return [planner = std::move(planner), at_most](const ClusterSpec& wanted, const Observed& found) {
    return limited_to(planner(wanted, found), at_most);
  };
}

}  // namespace tbx
