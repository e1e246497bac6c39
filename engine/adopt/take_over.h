// Plans the adoption of a found cluster, and its undoing. Only the records about the VMs change; the cluster keeps
// running.
#pragma once

#include <vector>

#include "engine/adopt/found_cluster.h"
#include "engine/ops/op_adopt.h"
#include "engine/plan/plan.h"

namespace tbx {

/// The mark to write into the VM's notes. `node` belongs to `wanted`, the file that tbx wrote for the cluster.
Mark mark_after_adoption(const FoundCluster& cluster, const FoundNode& found, const ClusterSpec& wanted,
                         const NodeSpec& node);

/// One op for each VM, control planes first. Pre: why_not_adopt() found no obstacle.
std::vector<AdoptMachine> adoptions_of(const FoundCluster& cluster, const ClusterSpec& wanted);

/// Plans the remaining adoptions one after the other, so that an interrupted run can resume. Needs only the host's
/// facts.
Plan make_adoption_plan(const std::vector<AdoptMachine>& adoptions, const ClusterSpec& wanted, const Observed& found);

/// Plans to give all VMs back. The whole plan is refused if tbx made one of them. Needs only the host's facts.
Plan make_release_plan(const ClusterSpec& wanted, const Observed& found);

/// Whether tbx adopt carries out a cluster's first plan by itself: it does if the plan is complete, nothing is refused,
/// and no step disturbs a node. Any other plan is left to tbx apply.
bool is_part_of_adoption(const Plan& first_plan);

}  // namespace tbx
