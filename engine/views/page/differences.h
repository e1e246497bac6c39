// Describes the differences from the cluster file in words, and groups them by node, addon or other target.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/views/drift/drift.h"
#include "engine/views/plan/plan_outline.h"

namespace tbx {

struct DifferenceText {
  std::string field;  ///< e.g. "cpus" or "Deployment traefik/traefik spec.replicas"; empty for the whole thing
  std::string text;   ///< "4, should be 2"
};

DifferenceText difference_text(const DriftedField& field);

/// Returns a text that fits into a box of the picture, such as "cpus 4, should be 2" or "replicas 3, should be 1".
std::string short_difference(const DriftedField& field);

struct NaturalOrder {
  bool operator()(const std::string& left, const std::string& right) const { return natural_less(left, right); }
};
using DifferencesByTarget = std::map<std::string, std::vector<const DriftedField*>, NaturalOrder>;

/// Whether the thing that has these fields does not exist yet, so that there is nothing to compare.
bool is_missing(const std::vector<const DriftedField*>& fields);

/// Groups the differences by target. If `is_waiting`, returns the edits of the file since the last apply; otherwise,
/// the changes that somebody made in the cluster. The result points into `drift`, which must outlive it.
DifferencesByTarget differences_by_target(const Drift& drift, bool is_waiting);

}  // namespace tbx
