// A plan on a terminal.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/plan/plan.h"
#include "specs/base/text_layout.h"

namespace tbx {

struct RenderOptions {
  TextStyle style;
  bool full = false;            ///< every node's own steps, nothing folded
  double estimate_seconds = 0;  ///< of the whole plan; 0: not said
  int megabytes = 0;            ///< to be downloaded; 0: none
  double line_mbit = 0;         ///< that come in a second; 0: the estimate counts with it already
  int control_planes = 0;       ///< that the cluster is to have; 0: not known
};

/// Grouped by phase and by node; the like folded together. Ends with a line break.
std::string plan_to_text(const Plan& plan, const RenderOptions& options);

/// What it means for the plan that a system could not be checked.
std::string_view meaning_of_unknown(System system);

/// "restart", "DATA LOSS"; empty where nobody notices.
std::string_view label_of(Impact impact);

}  // namespace tbx
