// What a cluster's page tells of the last days.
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

/// `folder`: the cluster's folder. If it is empty, so is the history.
PageHistory page_history(const std::filesystem::path& folder);

}  // namespace tbx
