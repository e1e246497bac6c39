// The clock of `tbx watch`, on this computer or in a simulated world.
#pragma once

#include <chrono>

#include "cli/arguments/sim_arguments.h"
#include "engine/watch/changes.h"
#include "specs/base/error.h"

namespace tbx {

/// Returns the current time. A fully simulated world has its own time, which begins on 1 January at midnight.
Result<LocalTime> watch_time(const SimArguments& sim);

/// Waits for `interval` by the wall clock, so the wait ends soon after the computer wakes from a long sleep. A
/// simulated world advances by the same interval; --pace shortens the real wait.
Status wait_for_next_look(const SimArguments& sim, std::chrono::minutes interval);

}  // namespace tbx
