// The Prometheus metrics that `tbx watch` publishes for a cluster.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/plan/plan.h"
#include "engine/views/drift/drift.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// The counters and times that only the watch knows. Times are in seconds since 1970, and 0 means never.
struct WatchFigures {
  std::int64_t look_time = 0;        ///< when the last check ran
  double look_duration_seconds = 0;  ///< how long the last check took
  std::int64_t fetch_time = 0;       ///< when the branch was last fetched
  int drifted_nodes = 0;             ///< nodes that differ from the last applied file, not counting accepted fields
  int drifted_addons = 0;
  int drifted_routes = 0;
  int drifted_others = 0;          ///< drifted things of the cluster as a whole, such as its kubeconfig
  std::int64_t drift_start = 0;    ///< when the oldest drift began
  std::int64_t pending_start = 0;  ///< when the watch first saw the file version that is not applied yet
  std::int64_t applies_done = 0;
  std::int64_t applies_failed = 0;
  std::int64_t applies_refused = 0;
  std::int64_t messages_delivered = 0;
  std::int64_t messages_failed = 0;
  /// When the certificate in each file expires. The key names the file, such as "kubeconfig".
  std::map<std::string, std::int64_t> credentials_end = {};
};

/// Returns the plan if the file was edited since the last apply. A plan that only repairs drift comes back without
/// steps.
Plan pending_changes(const ComparedPlan& compared);

/// Returns the metrics in Prometheus' text format. The number of lines does not depend on the number of nodes.
/// `pending` holds the changes that the file asks for and that are not applied yet. Pure.
std::string metrics_text(const Overview& overview, const Plan& pending, const WatchFigures& figures);

}  // namespace tbx
