// Reads the state that `tbx watch` saved, for the commands that show it.
#pragma once

#include <filesystem>
#include <optional>

#include "cli/arguments/sim_arguments.h"
#include "engine/watch/watch_state.h"

namespace tbx {

/// Reads the watch's state from the cluster's `folder`. Empty if no watch has checked the cluster for a day, since a
/// current difference may have begun after that. Also empty for a damaged file, which tbx watch reports.
std::optional<WatchState> last_watched(const std::filesystem::path& folder, const SimArguments& sim);

}  // namespace tbx
