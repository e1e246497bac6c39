// Handles etcd members and Nodes that no VM claims: finds out where their machines are, and explains why they prevent
// the adoption.
#pragma once

#include <vector>

#include "engine/adopt/found_cluster.h"
#include "engine/rules/asked.h"

namespace tbx {

enum class Whereabouts {
  there,        ///< the node is alive, or its VM is on this host and only off
  unclear,      ///< the machine may be one of this host's VMs that did not answer
  not_on_host,  ///< no VM on this host matches, but other computers can also reach the cluster's network
  gone          ///< the machine no longer exists
};

Whereabouts whereabouts_of(const KubernetesNode& node, const FoundCluster& cluster, const HostState& host);
Whereabouts whereabouts_of(const EtcdMember& member, const FoundCluster& cluster, const HostState& host);

/// Whether all nodes use the Default Switch. Only this host reaches that switch, so every machine on it is a local VM.
bool is_on_default_switch(const FoundCluster& cluster);

/// Refuses members and Nodes that no VM claims. The user can remove those that are `gone` with the command from
/// left_behind.h; all others have to answer first.
std::vector<Refusal> refusals_for_lost_machines(const FoundCluster& cluster, const HostState& host);

}  // namespace tbx
