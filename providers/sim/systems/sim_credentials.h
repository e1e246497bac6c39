// Credentials of simulated clusters: real files with real randomness, in the real formats, that open nothing.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "engine/adopt/found_cluster.h"
#include "specs/base/error.h"

namespace tbx::sim {

/// What a snapshot of a simulated etcd begins with.
inline constexpr std::string_view snapshot_heading = "etcd of the simulated cluster ";

/// By its own words: credentials and snapshots of simulated clusters begin with them.
bool is_of_simulated_cluster(std::string_view text);
bool is_of_simulated_cluster(const std::filesystem::path& file);

/// Like `talosctl gen secrets`. One that is there stays. `talos_id`: cluster.id of a cluster that has its secrets
/// already; rejected where those of another one are there. Empty: a new one.
Status write_secrets(const std::filesystem::path& folder, const std::string& talos_id = {});
/// A machine config for each node, and a snapshot of etcd.
Status write_state_before_adoption(const std::filesystem::path& folder, const FoundCluster& cluster);
Status write_talosconfig(const std::filesystem::path& folder, const std::string& cluster,
                         const std::vector<std::string>& endpoints);
/// `address`: of a control plane, without port.
Status write_kubeconfig(const std::filesystem::path& folder, const std::string& cluster, const std::string& address);

}  // namespace tbx::sim
