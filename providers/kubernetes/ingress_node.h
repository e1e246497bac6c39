// The node at which an ingress without an address of its own is reached.
#pragma once

#include <string>

#include "engine/facts/observed.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Of the first ready node that carries workloads, the address by which the host reaches it; empty: there is none yet.
std::string ingress_node_address(const ClusterSpec& spec, const Observed& found);

}  // namespace tbx
