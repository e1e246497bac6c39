// Decides whether, when and how often `tbx watch` applies edits of the cluster file and repairs drift by itself.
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
  std::string command = {};               ///< the command that a person runs to apply this version
  std::vector<MessageThing> things = {};  ///< the things that this version changes; empty once it is applied
  bool is_known = true;                   ///< all systems answered, so the plan is complete
  bool is_refused = false;                ///< a safety rule refuses a step
  Impact impact = Impact::none;           ///< the impact of the whole plan, including its repairs of drift
};

/// Collects the edits that are not applied yet. `plan` is the plan for the current file, and `drift` is its drift.
WaitingChanges waiting_changes(const Plan& plan, const Drift& drift);

enum class ChangeStep { leave, apply };

struct LocalTime {
  std::int64_t now_seconds = 0;  ///< since 1970
  int minute_of_day = 0;         ///< minutes after midnight, in this computer's local time
};

/// Decides whether to apply the newest version now. Sends one message for each version that waits for a person, was
/// applied, or failed. A failed version is tried again after 15 minutes and after an hour.
ChangeStep next_step(WatchState& state, const WaitingChanges& changes, const Limits& limits, const LocalTime& time);

/// Counts an attempt. Save the state before the apply begins, so that an interrupted apply counts, too.
void note_attempt(WatchState& state, const LocalTime& time);

/// Decides whether to repair drift automatically. A repair runs only after the drift was reported, within `limits`, and
/// at most three times a day, because another program may keep causing the drift. Changed addresses are repaired
/// without a report.
ChangeStep next_mending(const WatchState& state, const Plan& plan, const Limits& limits, const LocalTime& time);
void note_mending(WatchState& state, const LocalTime& time);

/// Converts a spec to its stored form. `wanted` must have its defaults filled in and its secrets masked.
AppliedSpec applied_spec(const ClusterSpec& wanted, std::string version);
/// Reads the stored spec. Fails with malformed_answer if another version of tbx wrote it in a different format.
Result<ClusterSpec> spec_of(const AppliedSpec& applied);

}  // namespace tbx
