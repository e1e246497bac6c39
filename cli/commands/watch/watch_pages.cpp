#include "cli/commands/watch/watch_pages.h"

#include <algorithm>

#include "cli/commands/status/cluster_page.h"
#include "engine/facts/open_versions.h"

namespace tbx {
namespace {

int& count_for(const std::string& thing, const Overview& overview, WatchFigures& figures) {
  const auto place = std::ranges::find(overview.things, thing, &ThingOverview::name);
  if (place == overview.things.end()) return figures.drifted_others;
  switch (place->kind) {
    case ThingKind::node:
      return figures.drifted_nodes;
    case ThingKind::addon:
      return figures.drifted_addons;
    case ThingKind::route:
      break;
  }
  return figures.drifted_routes;
}

}  // namespace

WatchFigures all_figures(const WatchedCluster& cluster, const Overview& overview) {
  WatchFigures figures = cluster.figures;
  const WatchState& state = cluster.state;
  figures.look_time = state.looked_seconds;
  figures.fetch_time = state.branch.fetched_seconds;
  for (const LastingTrouble& trouble : state.findings) {
    if (!trouble.is_open || !trouble.is_drift) continue;
    ++count_for(trouble.thing, overview, figures);
    const bool is_oldest = figures.drift_start == 0 || trouble.since_seconds < figures.drift_start;
    if (is_oldest) figures.drift_start = trouble.since_seconds;
  }
  if (state.applied.version != state.change.version) figures.pending_start = state.change.since_seconds;
  return figures;
}

std::string watched_page(const WatchedCluster& cluster, const std::filesystem::path& folder) {
  return cluster_page({.wanted = cluster.wanted,
                       .found = cluster.found,
                       .arguments = cluster.arguments,
                       .watched = cluster.state,
                       .renews_itself = true,
                       .folder = folder,
                       .compared = &cluster.compared});
}

std::string watched_metrics(const WatchedCluster& cluster) {
  const ClusterSpec wanted = with_running_versions(cluster.wanted, cluster.found);
  const Overview overview = overview_of(wanted, cluster.found, cluster.compared.plan);
  return metrics_text(overview, pending_changes(cluster.compared), all_figures(cluster, overview));
}

}  // namespace tbx
