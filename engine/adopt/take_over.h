// Taking a found cluster over, and giving it back: what is written about its VMs. The cluster itself goes on running.
#pragma once

#include <vector>

#include "engine/adopt/found_cluster.h"
#include "engine/ops/op_adopt.h"
#include "engine/plan/plan.h"

namespace tbx {

/// What the VM's notes are to say. `node`: of `wanted`, the file that was written for the cluster.
Mark mark_after_adoption(const FoundCluster& cluster, const FoundNode& found, const ClusterSpec& wanted,
                         const NodeSpec& node);

/// One for each VM, control planes first. Pre: why_not_adopt has nothing against it.
std::vector<AdoptMachine> adoptions_of(const FoundCluster& cluster, const ClusterSpec& wanted);

/// Those that are left to do, one after the other: whoever is cut off goes on from there. Needs only what the host
/// reports.
Plan make_adoption_plan(const std::vector<AdoptMachine>& adoptions, const ClusterSpec& wanted, const Observed& found);

/// Gives all VMs of the cluster back. Refused as a whole if tbx made one of them. Needs only what the host reports.
Plan make_release_plan(const ClusterSpec& wanted, const Observed& found);

/// Whether tbx adopt carries out a cluster's first plan by itself: it does if the plan is complete, nothing is refused,
/// and no step disturbs a node. Any other plan is left to tbx apply.
bool is_part_of_adoption(const Plan& first_plan);

}  // namespace tbx
