// Draws the cluster as layers, from the routes at the top to the host at the bottom. Each problem appears in the box of
// the thing that has it.
#pragma once

#include <string>

#include "engine/views/drift/drift.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// Returns the picture as HTML.
std::string cluster_picture(const Overview& overview, const Drift& drift);

/// Removes the cluster's name from the front of `name`: "lab-worker-02" becomes "worker-02".
std::string without_cluster(std::string_view cluster, std::string_view name);

}  // namespace tbx
