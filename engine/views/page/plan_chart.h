// The pending plan, drawn as lanes over time, with the longest chain as one line.
#pragma once

#include <string>

#include "engine/plan/plan.h"
#include "engine/plan/timeline.h"

namespace tbx {

/// Returns the chart as HTML. Clicking a lane lists its steps. Pre: the plan has actions.
std::string plan_chart(const Plan& plan, const Timeline& timeline);

}  // namespace tbx
