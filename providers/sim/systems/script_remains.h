// Simulates the leftovers of script-made clusters: etcd members and Nodes whose VM was deleted, unused disks, and lines
// in the hosts file.
#pragma once

#include <string>

#include "engine/adopt/found_cluster.h"
#include "providers/sim/world/live_world.h"

namespace tbx::sim {

/// Leaves the VM's etcd member and Node behind, as when somebody deletes the VM without telling etcd and Kubernetes.
/// Does nothing if tbx manages the cluster. Pre: the VM still exists.
void leave_remains(LiveWorld& live, const SimMachine& machine);

/// Writes the dashboards' names for this address into the hosts file, as the scripts do.
void write_script_hosts(LiveWorld& live, const std::string& cluster, const std::string& address);

/// Fills in what etcd and Kubernetes still know of deleted VMs. Pre: `cluster` already has all found nodes.
void add_remains(const World& world, const HostState& host, FoundCluster& cluster);

/// Returns the disks that no VM uses, and the scripts' lines in the hosts file.
ScriptTraces traces_in(const World& world);

/// Nodes without a VM move into the cluster when tbx adopts it, and back to the leftovers when tbx releases the last
/// VM.
void take_remains_over(LiveWorld& live, const std::string& cluster);
void give_remains_back(LiveWorld& live, const std::string& cluster);

/// Simulates all clean-up commands that tbx adopt shows for this cluster. Returns how many leftovers were removed.
int clean_up_remains(LiveWorld& live, const std::string& cluster);

}  // namespace tbx::sim
