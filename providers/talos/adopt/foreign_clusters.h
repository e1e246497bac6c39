// Clusters of Talos in VMs that tbx did not make, found with somebody's talosconfig. Nothing is changed in them.
#pragma once

#include <filesystem>
#include <stop_token>

#include "engine/adopt/found_cluster.h"
#include "providers/support/tools/tools.h"

namespace tbx {

/// Asks every running VM that tbx did not make and whose Talos port is open, each by itself: no name and no address in
/// the talosconfig has to be right. Clusters that were taken over as a whole are left out. `work`: a folder for files
/// that tbx needs meanwhile; no secret of a cluster gets there. Errors: talosctl is not there, or `work` can't be
/// written.
Result<FoundClusters> find_foreign_clusters(Tools& tools, const std::filesystem::path& talosconfig,
                                            const std::filesystem::path& work, const HostState& host,
                                            const std::stop_token& stop = {});

}  // namespace tbx
