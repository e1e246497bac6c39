// Sorts a plan's steps into the lanes of a chart: one for each node and addon, one for routes, and one for the cluster.
#pragma once

#include <string>
#include <vector>

#include "engine/plan/plan.h"
#include "engine/plan/timeline.h"

namespace tbx {

/// The facts that decide a step's lane and its position there.
struct LaneStep {
  /// The op's index in `all_ops`. An unknown op has an index past the end, and goes to the cluster's lane.
  std::size_t kind = 0;
  std::string target;
  double start = -1;  ///< in seconds; -1 if the step never starts
};

struct Lane {
  std::string name;             ///< the steps' target, or "Cluster" or "Routes"
  std::size_t nodes = 0;        ///< how many nodes share the lane because they have the same steps
  std::vector<ActionId> steps;  ///< sorted by start time, with blocked steps last

  bool is_shared() const { return nodes > 1; }
};

/// The lanes are ordered cluster, nodes, then what runs on the nodes, so that the longest chain leads downwards.
std::vector<Lane> lanes_of(const std::vector<LaneStep>& steps);
std::vector<Lane> lanes_of(const Plan& plan, const Timeline& timeline);

/// A stretch of the longest chain within one lane.
struct ChainStretch {
  std::size_t lane = 0;
  double start = 0;
  double end = 0;
};

std::vector<ChainStretch> chain_over(const std::vector<Lane>& lanes, const Timeline& timeline);

}  // namespace tbx
