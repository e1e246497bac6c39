// Keeps the planner from seeing the differences that the file accepts.
#pragma once

#include <vector>

#include "engine/plan/plan.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Whether the file accepts this difference in the release. It does if the live number is within the accepted range.
bool is_accepted(const ClusterSpec& wanted, const std::string& release, const LiveDrift& drift);

/// Removes the accepted differences from `releases` and returns them. Only numbers within their range are accepted,
/// never a missing object.
std::vector<AcceptedDifference> take_accepted(const ClusterSpec& wanted, std::vector<Release>& releases);

}  // namespace tbx
