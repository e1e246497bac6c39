// Lists all tbx clusters on the host, whoever made them. Two folders may each have a cluster `lab`. Only the secrets
// prove which is whose; the folder in a mark is just a hint for people.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/facts/observed_host.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// One cluster's VMs and disks. The pointers refer to the HostState.
struct ClusterOnHost {
  std::string name;
  std::string cluster_id;  ///< tells apart two clusters with the same name
  std::string made_from;   ///< the full path of the cluster file; empty if an older tbx wrote the marks
  std::string made_on;     ///< the day when the oldest VM was made, "2026-11-03"; empty if unknown
  std::vector<const Machine*> machines;
  std::vector<const Disk*> disks;  ///< may be incomplete: tbx searches only the current cluster's disk folder
};

/// The clusters are sorted by name, then by ID.
std::vector<ClusterOnHost> clusters_on_host(const HostState& host);
std::vector<ClusterOnHost> clusters_named(const HostState& host, std::string_view name);

/// Returns the folder that the first cluster was made from, if all of them were made from a folder other than that of
/// `wanted`'s file. Otherwise the result is empty.
std::string_view other_folder(const std::vector<ClusterOnHost>& clusters, const ClusterSpec& wanted);

/// Returns `C:\Users\jo\lab` for `C:\Users\jo\lab\cluster.yaml`.
std::string_view folder_of(std::string_view file);

}  // namespace tbx
