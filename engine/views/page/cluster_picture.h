// The cluster as a picture, read from the browser down to the computer. What is wrong stands on the thing itself.
#pragma once

#include <string>

#include "engine/views/drift/drift.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// Returns the picture as HTML.
std::string cluster_picture(const Overview& overview, const Drift& drift);

/// "worker-02" for "lab-worker-02": within a page of one cluster that is enough.
std::string without_cluster(std::string_view cluster, std::string_view name);

}  // namespace tbx
