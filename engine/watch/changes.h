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
  std::vector<MessageThing> things = {};  ///< the things that this version changes; empty: it is applied
  bool is_known = true;                   ///< all systems answered, so that the plan is whole
  bool is_refused = false;                ///< a safety rule refuses a step
  Impact impact = Impact::none;           ///< the impact of the whole plan, including its repairs of drift
};

/// `plan`: for the current file. `drift`: the drift of that plan.
WaitingChanges waiting_changes(const Plan& plan, const Drift& drift);

enum class ChangeStep { leave, apply };

struct LocalTime {
  std::int64_t now_seconds = 0;  ///< since 1970
  int minute_of_day = 0;         ///< on this computer's clock
};

/// Decides whether to apply the newest version now. Sends one message for each version that waits for a person, was
/// applied, or failed. A failed version is tried again after 15 minutes and after an hour.
ChangeStep next_step(WatchState& state, const WaitingChanges& changes, const Limits& limits, const LocalTime& time);

/// Counts an attempt. Save the state before the apply begins, so that an interrupted apply counts, too.
void note_attempt(WatchState& state, const LocalTime& time);

/// Decides whether to repair drift unasked: only after it was reported, within the limits, and at most three times a
/// day, because another program may keep causing it. Changed addresses are repaired without being reported.
ChangeStep next_mending(const WatchState& state, const Plan& plan, const Limits& limits, const LocalTime& time);
void note_mending(WatchState& state, const LocalTime& time);

/// `wanted`: completed, its secrets masked.
AppliedSpec applied_spec(const ClusterSpec& wanted, std::string version);
/// Reads the stored spec. malformed_answer: another version of tbx wrote it.
Result<ClusterSpec> spec_of(const AppliedSpec& applied);

}  // namespace tbx
