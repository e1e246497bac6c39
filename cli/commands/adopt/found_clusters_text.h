// What `tbx adopt` prints.
#pragma once

#include <string>
#include <vector>

#include "engine/adopt/adoption.h"
#include "engine/adopt/found_cluster.h"
#include "specs/base/text_layout.h"

namespace tbx {

/// Each cluster with its nodes, its file, its first plan and what stands in the way.
/// `adoptions`: one for each cluster, in their order. `host`: the look that found them.
std::string found_clusters_text(const FoundClusters& found, const std::vector<Adoption>& adoptions,
                                const HostState& host, const TextStyle& style);

}  // namespace tbx
