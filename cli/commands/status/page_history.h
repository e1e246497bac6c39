// What a cluster's page tells of the last days.
#pragma once

#include <filesystem>
#include <vector>

#include "engine/run/past_runs.h"
#include "engine/watch/watch_state.h"

namespace tbx {

struct PageHistory {
  std::vector<PastRun> runs = {};          ///< newest first
  std::vector<PastTrouble> troubles = {};  ///< likewise
};

/// `folder`: of the cluster's files; empty: there is no history.
PageHistory page_history(const std::filesystem::path& folder);

}  // namespace tbx
