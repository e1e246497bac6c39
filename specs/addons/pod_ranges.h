// Counts the address ranges for pods. Kubernetes gives each node one range, which the Node keeps as long as it exists.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "specs/cluster_spec.h"

namespace tbx {

struct PodRanges {
  std::string subnet;           ///< the subnet that the ranges come from, such as "10.244.0.0/24"
  int node_prefix_length = 24;  ///< the prefix length of one node's range
  std::uint64_t count = 0;      ///< how many nodes can get a range
};

/// Reads the ranges from the spec and the control plane's patches. If there are two subnets, the one with fewer ranges
/// counts. Empty if the pod network hands out its own ranges instead of Kubernetes.
std::optional<PodRanges> pod_ranges(const ClusterSpec& spec);

/// Widens the subnet until it has ranges for `node_count` nodes, such as "10.244.0.0/22". Pre: the subnet is IPv4.
std::string subnet_for_pods_of(const PodRanges& ranges, std::uint64_t node_count);

}  // namespace tbx
