// The page about a cluster, of tbx plan, drift, status and apply.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "engine/views/page/page.h"
#include "engine/watch/watch_state.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct PageRequest {
  const ClusterSpec& wanted;  ///< masked
  const Observed& found;
  std::string arguments;                    ///< by which every command finds the same cluster
  bool is_of_now = true;                    ///< false: the facts come from a snapshot
  std::optional<ClusterSpec> applied = {};  ///< the file as it was applied last, masked; empty if that is not known
  std::optional<WatchState> watched = {};   ///< the watch's state, which dates the differences; empty if no watch runs
  bool renews_itself = false;               ///< `tbx watch` serves it
  std::filesystem::path folder = {};        ///< the cluster's folder, which holds the history; empty: show none
  HostTimes times = {};
  /// A comparison that the caller has made already, from facts without paths of this computer. Null: the page makes its
  /// own.
  const ComparedPlan* compared = nullptr;
};

/// The page may be passed on, so paths of the host are taken out.
std::string cluster_page(const PageRequest& request);

}  // namespace tbx
