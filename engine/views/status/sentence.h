// The headline that sums up a cluster's state.
#pragma once

#include <string>

#include "engine/facts/ownership.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// Returns a headline such as "lab runs.", "lab runs. worker-02 is not Ready." or "lab does not exist yet." Pre: all
/// other members of `overview` are set.
std::string sentence_of(const Overview& overview, const Ownership& ours);

/// Says why the cluster is down, such as "etcd has lost its quorum". Empty if it is not down. Pre: `life` and `things`
/// of `overview` are set.
std::string why_down(const Overview& overview, const Ownership& ours);

}  // namespace tbx
