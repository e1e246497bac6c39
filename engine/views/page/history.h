// Renders a cluster's recent runs and troubles for its page.
#pragma once

#include <string>
#include <vector>

#include "engine/run/past_runs.h"
#include "engine/watch/watch_state.h"

namespace tbx {

/// Returns HTML lists of the runs and of the troubles, newest first, with older entries folded. Leaves out empty lists.
std::string render_history(const std::vector<PastRun>& runs, const std::vector<PastTrouble>& troubles);

}  // namespace tbx
