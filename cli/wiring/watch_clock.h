// The time by which the watch looks, on this computer or in a simulated world.
#pragma once

#include <chrono>

#include "cli/arguments/sim_arguments.h"
#include "engine/watch/changes.h"
#include "specs/base/error.h"

namespace tbx {

/// Now. In a world that is simulated as a whole it is the world's own time, which begins on a 1 January at midnight.
Result<LocalTime> watch_time(const SimArguments& sim);

/// Waits so long by the computer's clock, which goes on while the computer sleeps: then it returns soon after the wake.
/// A simulated world goes on by the same time; --pace makes it faster.
Status wait_for_next_look(const SimArguments& sim, std::chrono::minutes interval);

}  // namespace tbx
