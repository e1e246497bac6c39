// What differs from the file, in words, by the thing that it is about.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/views/drift/drift.h"
#include "engine/views/plan/plan_outline.h"

namespace tbx {

struct DifferenceText {
  std::string field;  ///< "cpus", "Deployment traefik/traefik spec.replicas"; empty: the thing as a whole
  std::string text;   ///< "4, should be 2"
};

DifferenceText difference_text(const DriftedField& field);

/// "cpus 4, should be 2", "replicas 3, should be 1": short enough to stand on the thing itself.
std::string short_difference(const DriftedField& field);

struct NaturalOrder {
  bool operator()(const std::string& left, const std::string& right) const { return natural_less(left, right); }
};
using DifferencesByTarget = std::map<std::string, std::vector<const DriftedField*>, NaturalOrder>;

/// Nothing of the thing is there yet, so there is nothing to compare.
bool is_missing(const std::vector<const DriftedField*>& fields);

/// `is_waiting`: what the file asks for since the last apply, or else what somebody changed in the cluster. Pre:
/// `drift` outlives it.
DifferencesByTarget differences_by_target(const Drift& drift, bool is_waiting);

}  // namespace tbx
