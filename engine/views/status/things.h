// Nodes, addons and routes of an overview, one by one.
#pragma once

#include <vector>

#include "engine/facts/ownership.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// The things that the file names, and the cluster's things that it does not name. Nodes by pool, then addons, then
/// routes.
std::vector<ThingOverview> things_of(const Ownership& ours);

}  // namespace tbx
