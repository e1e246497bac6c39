// What `tbx watch` shows of a cluster: its page, and metrics for Prometheus.
#pragma once

#include <filesystem>
#include <string>

#include "cli/commands/watch/watcher.h"

namespace tbx {

/// HTML that renews itself, as of the last look. `folder`: of the cluster's files, for its history.
std::string watched_page(const WatchedCluster& cluster, const std::filesystem::path& folder);

/// For Prometheus: see metrics_text().
std::string watched_metrics(const WatchedCluster& cluster);

/// The counts of `cluster.figures`, with what the state and the overview tell.
WatchFigures all_figures(const WatchedCluster& cluster, const Overview& overview);

}  // namespace tbx
