// Writes the first lines of a plan, which say how the plan will affect the cluster's users.
#pragma once

#include <string>
#include <vector>

#include "engine/views/plan/render_text.h"

namespace tbx {

/// Returns the notices, the worst first and each without a full stop: "ha-cp-02 is deleted, with all its data", "about
/// 5 min; 1.8 GB to download".
std::vector<std::string> notices_of(const Plan& plan, const RenderOptions& options);

/// The plan's duration and download size, such as "about 5 min; 1.8 GB to download".
std::string time_text(const RenderOptions& options);

}  // namespace tbx
