// Finds Talos clusters that tbx did not make, on a real host or in a simulated world.
#pragma once

#include <filesystem>
#include <string>

#include "cli/arguments/sim_arguments.h"
#include "engine/adopt/found_cluster.h"
#include "specs/base/error.h"

namespace tbx {

/// `talosconfig` is the path that the user gave; if it is empty, tbx searches the usual places. Fails if the
/// talosconfig or talosctl is missing.
Result<FoundClusters> find_clusters(const SimArguments& sim, const std::string& talosconfig, const HostState& host);

/// Saves the cluster's secrets and a backup into `folder`: see save_foreign_cluster(). `talosconfig` works as in
/// find_clusters().
Status save_cluster(const SimArguments& sim, const std::string& talosconfig, const FoundCluster& cluster,
                    const std::filesystem::path& folder);

}  // namespace tbx
