// All clusters of tbx that the host shows, whoever made them. Two folders may each have a `lab`: only their secrets
// tell whose is whose, and the folder that a mark names is a hint for people.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/facts/observed_host.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Points into the host's state.
struct ClusterOnHost {
  std::string name;
  std::string cluster_id;  ///< two of one name differ in it
  std::string made_from;   ///< the whole path of its file, by its marks; empty: an earlier tbx made it
  std::string made_on;     ///< the day of its oldest VM, "2026-11-03"; empty: not known
  std::vector<const Machine*> machines;
  std::vector<const Disk*> disks;  ///< as far as the look was for them: those in the folder of the file's cluster
};

/// By name, then by ID.
std::vector<ClusterOnHost> clusters_on_host(const HostState& host);
std::vector<ClusterOnHost> clusters_named(const HostState& host, std::string_view name);

/// What the marks tell of where they come from, when that is another folder than that of this file; empty else.
std::string_view other_folder(const std::vector<ClusterOnHost>& clusters, const ClusterSpec& wanted);

/// `C:\Users\jo\lab` of `C:\Users\jo\lab\cluster.yaml`.
std::string_view folder_of(std::string_view file);

}  // namespace tbx
