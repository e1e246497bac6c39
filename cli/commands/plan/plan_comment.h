// Formats a plan as a pull request comment. The comment for the next push replaces it.
#pragma once

#include <string>

#include "engine/plan/plan.h"

namespace tbx {

/// Returns the first line of each such comment. Markdown hides this line, and a script finds its own comment by it.
std::string comment_marker(const std::string& cluster);

/// `age` is the snapshot's age, from age_of_facts(). It is empty for live facts, or if the age is unknown.
std::string plan_comment(const Plan& plan, double estimate_seconds, const std::string& age);

}  // namespace tbx
