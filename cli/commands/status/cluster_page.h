// Builds the cluster's HTML page for tbx plan, drift, status and apply.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "engine/views/page/page.h"
#include "engine/watch/watch_state.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct PageRequest {
  const ClusterSpec& wanted;  ///< with its secrets masked
  const Observed& found;
  std::string arguments;                    ///< the command-line arguments that select this cluster
  bool is_of_now = true;                    ///< false if the facts come from a snapshot
  std::optional<ClusterSpec> applied = {};  ///< the last applied file, with secrets masked; empty if not known
  /// The watch's state, which says when each difference began; empty if no watch runs.
  std::optional<WatchState> watched = {};
  bool renews_itself = false;         ///< `tbx watch` serves the page, which then refreshes itself
  std::filesystem::path folder = {};  ///< the cluster's folder; if empty, the page shows no history
  HostTimes times = {};
  /// The plan and drift, if the caller already has them. They must contain no local paths. If null, cluster_page()
  /// computes them.
  const ComparedPlan* compared = nullptr;
};

/// Returns the page as HTML. It contains no paths of the host, because the user may share it.
std::string cluster_page(const PageRequest& request);

}  // namespace tbx
