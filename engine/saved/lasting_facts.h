// Compares the facts that a saved plan depends on. It ignores addresses, which change with each restart of the host,
// and everything outside the cluster.
#pragma once

#include <vector>

#include "engine/facts/change.h"
#include "engine/facts/observed.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Lists changes in the cluster's VMs, etcd members and Nodes, and in their Talos and Kubernetes versions. Any such
/// change voids a plan that somebody reviewed. Systems that don't answer now are left out.
std::vector<Change> moved_things(const ClusterSpec& wanted, const Observed& before, const Observed& now);

/// Lists the stable facts that differ between `before` and `now`. These explain why the same file gives a different
/// plan.
std::vector<Change> moved_facts(const ClusterSpec& wanted, const Observed& before, const Observed& now);

}  // namespace tbx
