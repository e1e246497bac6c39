// The sections of an explanation; see explain.h.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/views/explain/explain.h"

namespace tbx {

/// Columns of one value, and how many actions are listed by name.
inline constexpr std::size_t longest_explained_value = 200;
inline constexpr std::size_t most_listed_actions = 10;

/// What can't be undone, and which copies are left. Empty if the op can be undone or loses nothing.
std::string no_way_back(const Op& op, const ClusterSpec& wanted);

/// "DATA LOSS: the stored data is gone for good"
std::string impact_text(Impact impact);

/// The facts of the systems that the op's rules and effect depend on, each with where it comes from.
std::vector<ExplainedLine> facts_of(const Op& op, const ClusterSpec& wanted, const Observed& found);

/// Whom it waits for, who waits for it, and the longest chain through it.
std::vector<ExplainedLine> waits_of(const Plan& plan, ActionId id);

/// Deadline and retries.
std::vector<ExplainedLine> attempts_at(const Op& op, const ClusterSpec& wanted, const Observed& found);

/// What happens if the action fails for good. Everything that waits for it is skipped.
std::vector<ExplainedLine> failure_of(const Plan& plan, ActionId id, const ClusterSpec& wanted);

}  // namespace tbx
