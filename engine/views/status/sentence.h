// The one sentence that says first how a cluster is.
#pragma once

#include <string>

#include "engine/facts/ownership.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// "lab runs.", "lab runs. worker-02 is not Ready.", "lab does not exist yet." Pre: all else of `overview` is known.
std::string sentence_of(const Overview& overview, const Ownership& ours);

/// Why the cluster is down: "etcd has lost its quorum". Empty if it is not. Pre: as for sentence_of().
std::string why_down(const Overview& overview, const Ownership& ours);

}  // namespace tbx
