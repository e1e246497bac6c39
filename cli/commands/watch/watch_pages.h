// What `tbx watch` shows of a cluster: its page, and metrics for Prometheus.
#pragma once

#include <filesystem>
#include <string>

#include "cli/commands/watch/watcher.h"

namespace tbx {

/// The self-refreshing page, as of the last check. `folder`: the cluster's folder, which holds the history.
std::string watched_page(const WatchedCluster& cluster, const std::filesystem::path& folder);

/// The cluster's metrics for Prometheus: see metrics_text().
std::string watched_metrics(const WatchedCluster& cluster);

/// The counts of `cluster.figures`, with what the state and the overview tell.
WatchFigures all_figures(const WatchedCluster& cluster, const Overview& overview);

}  // namespace tbx
