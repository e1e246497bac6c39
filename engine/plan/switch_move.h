// Decides whether a running cluster moves from the switch that its file names to its own switch, or back.
#pragma once

#include <optional>

#include "engine/facts/observed.h"
#include "engine/ops/op_switch.h"
#include "engine/rules/asked.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct SwitchMove {
  std::optional<ConnectNodes> step;  ///< empty if all nodes are already on the wanted switch
  Verdict refusal;                   ///< why the nodes can't move yet
  /// Some nodes have moved and can't reach the others. All other facts about such a cluster are unreliable, so tbx
  /// plans only the rest of the move.
  bool is_under_way = false;

  /// Whether the plan starts with the move and then continues with the nodes on their new switch.
  bool comes_first() const { return step && !refusal && !is_under_way; }
};

SwitchMove find_switch_move(const ClusterSpec& wanted, const Observed& found);

/// Predicts the facts after all nodes have moved.
Observed as_if_moved(const ClusterSpec& wanted, const Observed& found);

}  // namespace tbx
