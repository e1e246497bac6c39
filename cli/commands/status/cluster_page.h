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
  std::optional<WatchState> watched = {};   ///< tells since when things differ; empty if nobody watches the cluster
  bool renews_itself = false;               ///< `tbx watch` serves it
  std::filesystem::path folder = {};        ///< of the cluster's files, for its history; empty: there is none
  HostTimes times = {};
  /// Where the cluster was compared already, from facts without paths of this computer: the page then needs no plan.
  const ComparedPlan* compared = nullptr;
};

/// The page may be passed on, so paths of the host are taken out.
std::string cluster_page(const PageRequest& request);

}  // namespace tbx
