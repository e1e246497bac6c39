// What `tbx watch` knows of a cluster, for Prometheus.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/plan/plan.h"
#include "engine/views/drift/drift.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// What only the watch can count. Times are in seconds since 1970; 0: never.
struct WatchFigures {
  std::int64_t look_time = 0;        ///< when the last check was
  double look_duration_seconds = 0;  ///< how long that look took
  std::int64_t fetch_time = 0;       ///< when the branch was last fetched
  int drifted_nodes = 0;             ///< nodes that differ from the last applied file, not counting accepted fields
  int drifted_addons = 0;
  int drifted_routes = 0;
  int drifted_others = 0;          ///< what belongs to the cluster as a whole, such as its kubeconfig
  std::int64_t drift_start = 0;    ///< when the oldest drift began
  std::int64_t pending_start = 0;  ///< since when the file asks for something
  std::int64_t applies_done = 0;
  std::int64_t applies_failed = 0;
  std::int64_t applies_refused = 0;
  std::int64_t messages_delivered = 0;
  std::int64_t messages_failed = 0;
  std::map<std::string, std::int64_t> credentials_end = {};  ///< by file: "kubeconfig"
};

/// Returns the plan if the file was edited since the last apply. A plan that only repairs drift comes back without
/// steps.
Plan pending_changes(const ComparedPlan& compared);

/// Pure: the text that Prometheus reads. It has as many lines for 1,000 nodes as for one. `pending`: what the file asks
/// for and was not applied yet.
std::string metrics_text(const Overview& overview, const Plan& pending, const WatchFigures& figures);

}  // namespace tbx
