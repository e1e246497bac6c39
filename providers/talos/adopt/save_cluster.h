// What tbx needs of a cluster that it did not make, and what leads back to how the cluster was.
#pragma once

#include <filesystem>
#include <stop_token>

#include "engine/adopt/found_cluster.h"
#include "providers/support/tools/tools.h"

namespace tbx {

/// Into `folder`, which is _out/<cluster>: first each node's whole machine config and a snapshot of etcd, in the folder
/// before-adoption, then secrets.yaml, talosconfig and kubeconfig. Only reads from the cluster. `talosconfig`:
/// somebody's that opens it. Once more is no harm. rejected: the folder has the secrets of another cluster, or those in
/// the machine configs don't open this one.
Status save_foreign_cluster(Tools& tools, const std::filesystem::path& talosconfig, const std::filesystem::path& folder,
                            const FoundCluster& cluster, const std::stop_token& stop = {});

/// Only a kubeconfig, into `folder`, as the control plane at `address` gives it.
Status save_foreign_kubeconfig(Tools& tools, const std::filesystem::path& talosconfig,
                               const std::filesystem::path& folder, const std::string& address,
                               const std::stop_token& stop = {});

}  // namespace tbx
