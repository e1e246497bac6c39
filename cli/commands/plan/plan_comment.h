// A plan as a comment in a pull request, which the next push replaces.
#pragma once

#include <string>

#include "engine/plan/plan.h"

namespace tbx {

/// The first line of each such comment, hidden by Markdown: a script finds its own comment by it.
std::string comment_marker(const std::string& cluster);

/// `age`: of the facts, as age_of_facts() says it; empty: they are new, or their age is not known.
std::string plan_comment(const Plan& plan, double estimate_seconds, const std::string& age);

}  // namespace tbx
