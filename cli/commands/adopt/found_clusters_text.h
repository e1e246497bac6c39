// Formats the output of `tbx adopt`.
#pragma once

#include <string>
#include <vector>

#include "engine/adopt/adoption.h"
#include "engine/adopt/found_cluster.h"
#include "specs/base/text_layout.h"

namespace tbx {

/// Describes each cluster: its nodes, its file, its first plan, and what keeps tbx from adopting it.
/// `adoptions` has one entry for each cluster, in the same order. `host` is the state in which tbx found the clusters.
std::string found_clusters_text(const FoundClusters& found, const std::vector<Adoption>& adoptions,
                                const HostState& host, const TextStyle& style);

}  // namespace tbx
