// What the file asks for beyond what was last applied: whether `tbx watch` applies it by itself, when, and how often.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/plan/plan.h"
#include "engine/views/drift/drift.h"
#include "engine/watch/limits.h"
#include "engine/watch/watch_state.h"

namespace tbx {

struct WaitingChanges {
  std::string version = {};               ///< the commit, or the digest of the file
  std::string title = {};                 ///< "commit 1a2b3c4d", "the edited file"
  std::string command = {};               ///< by which a person applies it
  std::vector<MessageThing> things = {};  ///< that it changes; empty: it is applied
  bool is_known = true;                   ///< all systems answered, so that the plan is whole
  bool is_refused = false;                ///< a safety rule refuses a step
  Impact impact = Impact::none;           ///< of the whole plan, with what it mends besides
};

/// `plan`: for the file as it is now; `drift`: of the same plan.
WaitingChanges waiting_changes(const Plan& plan, const Drift& drift);

enum class ChangeStep { leave, apply };

struct LocalTime {
  std::int64_t now_seconds = 0;  ///< since 1970
  int minute_of_day = 0;         ///< on this computer's clock
};

/// Tells once of each version that it waits for a person, that it was applied, or that it could not be. A failed one is
/// tried again after 15 minutes and after an hour.
ChangeStep next_step(WatchState& state, const WaitingChanges& changes, const Limits& limits, const LocalTime& time);

/// To be written before an apply begins: one that is cut off counts, too.
void note_attempt(WatchState& state, const LocalTime& time);

/// Whether what differs from the file is brought back unasked: after it was told, within the limits, and three times a
/// day at most, since something else may set it again and again. Addresses are not told, and brought back all the same.
ChangeStep next_mending(const WatchState& state, const Plan& plan, const Limits& limits, const LocalTime& time);
void note_mending(WatchState& state, const LocalTime& time);

/// `wanted`: completed, its secrets masked.
AppliedSpec applied_spec(const ClusterSpec& wanted, std::string version);
/// malformed_answer where another tbx wrote it.
Result<ClusterSpec> spec_of(const AppliedSpec& applied);

}  // namespace tbx
