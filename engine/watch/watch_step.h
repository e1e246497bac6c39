// The pure core of `tbx watch`: updates the state after a check, and decides what to report.
#pragma once

#include <cstdint>

#include "engine/watch/watch_look.h"
#include "engine/watch/watch_state.h"

namespace tbx {

struct WatchTime {
  std::int64_t now_seconds = 0;         ///< since 1970; keeps counting while the computer sleeps
  std::int64_t interval_seconds = 300;  ///< the time between two checks
};

/// Returns the state after the check `look`, with at most one new message in `undelivered`. Uses no I/O and no clock.
///
/// A trouble opens after two consecutive checks show it. It closes after two consecutive checks in which its systems
/// answer and it is gone. The watch reports a trouble when it opens, gets worse or closes. The watch judges nothing
/// while the cluster is being changed or is stopped. After that, or after a pause of more than two intervals, it waits
/// up to 10 minutes for the nodes to become ready.
WatchState watch_step(WatchState state, const WatchLook& look, const WatchTime& time);

/// Whether the next check must compare releases with their live objects, which is slow. This is needed once an hour,
/// after a pause, and while a tracked trouble involves Helm.
bool needs_whole_look(const WatchState& state, const WatchTime& time);

}  // namespace tbx
