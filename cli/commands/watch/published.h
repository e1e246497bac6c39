// Publishes the branch tbx/<cluster> for `tbx watch --push`. The branch holds a snapshot that a team can plan against,
// and a page with the cluster's status.
#pragma once

#include "cli/arguments/watch_arguments.h"
#include "cli/commands/watch/git_branch.h"
#include "engine/facts/observed.h"
#include "engine/views/status/overview.h"
#include "engine/watch/changes.h"
#include "engine/watch/watch_state.h"

namespace tbx {

struct SeenCluster {
  ClusterSpec wanted;  ///< with its secrets masked
  const Observed& found;
  const Plan& plan;  ///< made from `wanted` and `found`
  const WatchArguments& arguments;
};

/// Pushes the snapshot and the page when something has changed, and at least once a day.
Status publish_state(const GitBranch& git, const SeenCluster& seen, WatchState& state, const LocalTime& time);

/// Returns the status page as Markdown. The page uses `limits` to explain what the watch applies after a merge.
std::string state_page(const Overview& overview, const WatchState& state, const Limits& limits, const LocalTime& time);

}  // namespace tbx
