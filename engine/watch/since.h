// Since when things differ, as the watch knows it.
#pragma once

#include "engine/views/drift/drift.h"
#include "engine/watch/watch_state.h"

namespace tbx {

/// Dates each field whose thing the last look of the watch has shown to differ; never what waits in the file.
void add_since(const WatchState& state, Drift& drift);

}  // namespace tbx
