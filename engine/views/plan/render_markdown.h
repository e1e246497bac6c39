// A plan for a pull request.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/plan/plan.h"
#include "engine/views/plan/shown_change.h"
#include "specs/base/markdown_page.h"

namespace tbx {

/// What it comes to in one line, what disturbs, what is refused and what is not known; then every step in <details>,
/// by phase, nodes with the same steps folded. What does not fit into `most_bytes` is left out, and counted.
std::string plan_to_markdown(const Plan& plan, double estimate_seconds = 0, std::size_t most_bytes = longest_markdown);

/// The parts that a plan and a drift share: callouts, each with its lines. Empty when there are none.
std::vector<std::string> markdown_refused(const std::vector<Refused>& refused);
std::vector<std::string> markdown_unknown(const std::vector<Unknown>& unknown);
std::vector<std::string> markdown_accepted(const std::vector<AcceptedDifference>& accepted);

/// Both sides of a change as code; of long ones the part that differs.
ShownChange markdown_change(const Value& from, const Value& to);

}  // namespace tbx
