// Clusters that somebody made with scripts: nothing on the host or in a folder of tbx tells of them.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "engine/adopt/found_cluster.h"
#include "providers/sim/systems/script_charts.h"
#include "providers/sim/world/live_world.h"
#include "specs/base/error.h"

namespace tbx::sim {

struct ScriptMade {
  std::string cluster;
  std::vector<std::string> control_planes;  ///< names of their VMs; not empty
  std::vector<std::string> workers;
  bool has_cilium = false;  ///< in place of Flannel and kube-proxy
  ScriptIngress ingress = ScriptIngress::none;
};

/// All their disks lie in one folder of the host.
inline constexpr std::string_view folder_of_scripts = "Virtual Hard Disks";
/// Before the name of its cluster on a disk, until tbx takes the cluster over. So no rule of the world takes it for a
/// cluster of tbx with the same name.
inline constexpr std::string_view by_scripts = "scripts/";

/// Whether scripts installed what is on it.
bool is_of_scripts(const SimDisk& disk);

/// What Talos and Kubernetes call the machine: as its config says, else as Talos' generator does.
std::string host_name_of(const SimMachine& machine, const SimDisk& disk);

/// What Hyper-V calls a VM that tbx took over, where that is not its node's name; empty: it is. Scripts call its disk
/// so.
std::string vm_name_of(const SimMachine& machine);

/// As the PowerShell scripts before tbx leave one: VMs without notes, all disks in Hyper-V's own folder, host names by
/// Talos' generator, Talos of today. rejected: a VM has such a name.
Status make_script_cluster(LiveWorld& live, const ScriptMade& wish);

/// What those clusters' Talos tells somebody with their talosconfig, which the scripts left. `host`: the world's.
FoundClusters find_script_clusters(const World& world, const HostState& host);

/// As `tbx adopt` does with real ones before it writes anything else: secrets, credentials, and what leads back, into
/// the folder of the cluster. rejected: the folder has the secrets of another cluster.
Status save_script_cluster(const World& world, const FoundCluster& cluster, const std::filesystem::path& folder);

}  // namespace tbx::sim
