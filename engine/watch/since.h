// Adds to each difference the time at which the watch first saw it.
#pragma once

#include "engine/views/drift/drift.h"
#include "engine/watch/watch_state.h"

namespace tbx {

/// Sets `since_seconds` of each field whose thing differed in the watch's last check. Edits of the file get no date.
void add_since(const WatchState& state, Drift& drift);

}  // namespace tbx
