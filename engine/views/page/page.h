// Renders a cluster as one HTML page: its health, its drift, its pending changes and its history.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/plan/plan.h"
#include "engine/plan/schedule.h"
#include "engine/run/past_runs.h"
#include "engine/views/drift/drift.h"
#include "engine/views/status/overview.h"
#include "engine/watch/watch_state.h"

namespace tbx {

struct PageInput {
  const Overview& overview;
  const Plan& plan;
  const Drift& drift;              ///< the drift of `plan`
  std::string arguments;           ///< the arguments that select this cluster, such as "cluster.yaml"
  std::int64_t look_seconds = 0;   ///< when the cluster was checked, since 1970; if 0, the page shows no time
  std::vector<PastRun> runs = {};  ///< newest first, like `troubles`
  std::vector<PastTrouble> troubles = {};
  bool renews_itself = false;  ///< `tbx watch` serves the page, which then refreshes itself
  HostTimes times = {};
};

/// Returns one HTML file. It is pure ASCII, so no shell's redirection can garble it. The page loads and sends nothing.
/// Its Content-Security-Policy allows only the page's own script, whatever a name contains. Pure.
std::string page_of(const PageInput& input);

}  // namespace tbx
