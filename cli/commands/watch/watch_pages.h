// Builds the page and the Prometheus metrics that `tbx watch` serves for a cluster.
#pragma once

#include <filesystem>
#include <string>

#include "cli/commands/watch/watcher.h"

namespace tbx {

/// The self-refreshing page, as of the last check. `folder`: the cluster's folder, which holds the history.
std::string watched_page(const WatchedCluster& cluster, const std::filesystem::path& folder);

/// The cluster's metrics for Prometheus: see metrics_text().
std::string watched_metrics(const WatchedCluster& cluster);

/// Returns `cluster.figures`, completed with the times and drift counts from the watch's state and the overview.
WatchFigures all_figures(const WatchedCluster& cluster, const Overview& overview);

}  // namespace tbx
