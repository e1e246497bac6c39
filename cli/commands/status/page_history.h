// Reads the recent runs and troubles that a cluster's page shows.
#pragma once

#include <filesystem>
#include <vector>

#include "engine/run/past_runs.h"
#include "engine/watch/watch_state.h"

namespace tbx {

struct PageHistory {
  std::vector<PastRun> runs = {};          ///< newest first
  std::vector<PastTrouble> troubles = {};  ///< newest first
};

/// Reads the history from the cluster's `folder`. Returns no history if `folder` is an empty path.
PageHistory page_history(const std::filesystem::path& folder);

}  // namespace tbx
