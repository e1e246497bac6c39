// Clusters of Talos that tbx did not make, on a real host or in a simulated world.
#pragma once

#include <filesystem>
#include <string>

#include "cli/arguments/sim_arguments.h"
#include "engine/adopt/found_cluster.h"
#include "specs/base/error.h"

namespace tbx {

/// `talosconfig`: as it was given; empty: the first that is there of the usual ones. Errors: there is none, or talosctl
/// is not there.
Result<FoundClusters> find_clusters(const SimArguments& sim, const std::string& talosconfig, const HostState& host);

/// Saves its secrets, and what leads back, into `folder`: see save_foreign_cluster. `talosconfig`: as for
/// find_clusters.
Status save_cluster(const SimArguments& sim, const std::string& talosconfig, const FoundCluster& cluster,
                    const std::filesystem::path& folder);

}  // namespace tbx
