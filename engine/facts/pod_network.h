// Finds out which pod network a running cluster uses.
#pragma once

#include "engine/facts/observed.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Whether Talos installed the pod network: Flannel, or a network that a patch names. Such a network stays when the
/// machine config names another. The nodes would then run two networks, which give the same addresses to different
/// pods.
bool has_network_of_talos(const ClusterSpec& wanted, const Observed& found);

}  // namespace tbx
