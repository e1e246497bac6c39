// How much a plan may disturb: `--at-most restart`, and whatever is applied while nobody looks.
#pragma once

#include "engine/plan/plan.h"

namespace tbx {

/// A drain belongs to the restart that follows it, and disturbs no more than that.
Impact disturbance_of(const Action& action);
/// Of the step that users notice most.
Impact disturbance_of(const Plan& plan);

/// The plan as it is, or one that starts nothing: where a step disturbs more, the whole plan waits, since a part of it
/// could leave the cluster in between. The plan then names each such step as refused, by the rule `at-most`.
Plan limited_to(Plan plan, Impact at_most);
/// The same for each round of an apply: a later round may find other steps than those that the user agreed to.
Planner always_limited_to(Planner planner, Impact at_most);

}  // namespace tbx
