// Lists the nodes, addons and routes for an overview, each with its state.
#pragma once

#include <vector>

#include "engine/facts/ownership.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// Returns the things that the file names, plus those in the cluster that it does not name. The order is nodes by pool,
/// then addons, then routes.
std::vector<ThingOverview> things_of(const Ownership& ours);

}  // namespace tbx
