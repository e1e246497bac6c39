// A cluster as one page for people: how it is, what differs, what waits, and what was done.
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
  std::string arguments;           ///< by which every command finds the same cluster: "cluster.yaml"
  std::int64_t look_seconds = 0;   ///< when the cluster was looked at, since 1970; 0: not said
  std::vector<PastRun> runs = {};  ///< newest first, like `troubles`
  std::vector<PastTrouble> troubles = {};
  bool renews_itself = false;  ///< `tbx watch` serves it
  HostTimes times = {};
};

/// Pure. One HTML file of ASCII characters alone: it survives every shell's redirection. It loads and sends nothing,
/// and a browser that keeps to its Content-Security-Policy runs no script but the page's own, whatever is written in a
/// name.
std::string page_of(const PageInput& input);

}  // namespace tbx
