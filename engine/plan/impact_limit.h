// Limits how much a plan may disturb, for `--at-most restart` and for unattended applies.
#pragma once

#include "engine/plan/plan.h"

namespace tbx {

/// Returns the action's impact, except that a drain counts at most as a restart, because it is part of one.
Impact disturbance_of(const Action& action);
/// The disturbance of the plan's most disruptive step.
Impact disturbance_of(const Plan& plan);

/// Returns the plan unchanged if no step exceeds `at_most`. Otherwise the rule `at-most` refuses each such step and the
/// whole plan is blocked, since a part of it could leave the cluster half changed.
Plan limited_to(Plan plan, Impact at_most);
/// Applies the limit to every round of an apply, because a later round may find steps that the user did not agree to.
Planner always_limited_to(Planner planner, Impact at_most);

}  // namespace tbx
