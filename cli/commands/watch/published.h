// What `tbx watch --push` shows a team: the branch tbx/<cluster> with a snapshot for plans, and a page that says how
// the cluster is.
#pragma once

#include "cli/arguments/watch_arguments.h"
#include "cli/commands/watch/git_branch.h"
#include "engine/facts/observed.h"
#include "engine/views/status/overview.h"
#include "engine/watch/changes.h"
#include "engine/watch/watch_state.h"

namespace tbx {

struct SeenCluster {
  ClusterSpec wanted;  ///< masked
  const Observed& found;
  const Plan& plan;  ///< made from `wanted` and `found`
  const WatchArguments& arguments;
};

/// Pushes the snapshot and the page when something has changed, and at least once a day.
Status publish_state(const GitBranch& git, const SeenCluster& seen, WatchState& state, const LocalTime& time);

/// The page, as Markdown. `limits`: what follows a merge.
std::string state_page(const Overview& overview, const WatchState& state, const Limits& limits, const LocalTime& time);

}  // namespace tbx
