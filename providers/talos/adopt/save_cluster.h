// Saves the credentials of a cluster that tbx did not make, and a backup of its state before adoption.
#pragma once

#include <filesystem>
#include <stop_token>

#include "engine/adopt/found_cluster.h"
#include "providers/support/tools/tools.h"

namespace tbx {

/// Writes into `folder`, which is _out/<cluster>: first each node's whole machine config and a snapshot of etcd, in the
/// folder before-adoption, then secrets.yaml, talosconfig and kubeconfig. The function only reads from the cluster,
/// with the user's `talosconfig`, and is safe to repeat. The error is `rejected` if the folder has the secrets of
/// another cluster, or if the cluster refuses the secrets from its machine configs.
Status save_foreign_cluster(Tools& tools, const std::filesystem::path& talosconfig, const std::filesystem::path& folder,
                            const FoundCluster& cluster, const std::stop_token& stop = {});

/// Fetches only a kubeconfig from the control plane at `address`, and writes it into `folder`.
Status save_foreign_kubeconfig(Tools& tools, const std::filesystem::path& talosconfig,
                               const std::filesystem::path& folder, const std::string& address,
                               const std::stop_token& stop = {});

}  // namespace tbx
