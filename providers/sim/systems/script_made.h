// Simulates clusters that somebody made with scripts. They have no marks on the host and no files in tbx's folders.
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
  std::vector<std::string> control_planes;  ///< the names of their VMs; at least one
  std::vector<std::string> workers;
  bool has_cilium = false;  ///< true if Cilium replaces Flannel and kube-proxy
  ScriptIngress ingress = ScriptIngress::none;
};

/// The scripts put all disks into this one folder of the host.
inline constexpr std::string_view folder_of_scripts = "Virtual Hard Disks";
/// Until tbx adopts a cluster, its disks record the cluster's name with this prefix. This keeps the world's rules from
/// mistaking it for a tbx cluster of the same name.
inline constexpr std::string_view by_scripts = "scripts/";

/// Whether scripts installed the system on this disk.
bool is_of_scripts(const SimDisk& disk);

/// Returns the machine's name in Talos and Kubernetes: the name in its config, else the one that Talos generates.
std::string host_name_of(const SimMachine& machine, const SimDisk& disk);

/// Returns the Hyper-V name of an adopted VM, or an empty text if that is also its node's name. The name comes from the
/// disk file, which scripts name after the VM.
std::string vm_name_of(const SimMachine& machine);

/// Makes a cluster as PowerShell scripts leave it: VMs without notes, all disks in Hyper-V's default folder, generated
/// host names and the default Talos release. The error is `rejected` if a VM already has one of the names.
Status make_script_cluster(LiveWorld& live, const ScriptMade& wish);

/// Returns what Talos reports about these clusters to a user with the scripts' talosconfig. `host` is the observed
/// state of `world`.
FoundClusters find_script_clusters(const World& world, const HostState& host);

/// Writes the secrets, the credentials and the state before adoption into the cluster's folder, as `tbx adopt` does
/// first for a real cluster. The error is `rejected` if the folder has the secrets of another cluster.
Status save_script_cluster(const World& world, const FoundCluster& cluster, const std::filesystem::path& folder);

}  // namespace tbx::sim
