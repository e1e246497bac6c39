// Finds Talos clusters in VMs that tbx did not make, with the user's talosconfig. Changes nothing in them.
#pragma once

#include <filesystem>
#include <stop_token>

#include "engine/adopt/found_cluster.h"
#include "providers/support/tools/tools.h"

namespace tbx {

/// Asks every running VM that tbx did not make and whose Talos port is open. Each VM is asked directly, so the names
/// and addresses in the talosconfig need not be right. Fully adopted clusters are left out. `work` is a folder for
/// temporary files, and gets no secret of any cluster. Fails if talosctl is missing or `work` can't be written.
Result<FoundClusters> find_foreign_clusters(Tools& tools, const std::filesystem::path& talosconfig,
                                            const std::filesystem::path& work, const HostState& host,
                                            const std::stop_token& stop = {});

}  // namespace tbx
