// What happened to a cluster in the last days, for its page.
#pragma once

#include <string>
#include <vector>

#include "engine/run/past_runs.h"
#include "engine/watch/watch_state.h"

namespace tbx {

/// HTML: a list of each that has entries, the newest first. Older ones stand folded below.
std::string render_history(const std::vector<PastRun>& runs, const std::vector<PastTrouble>& troubles);

}  // namespace tbx
