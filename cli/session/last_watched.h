// What `tbx watch` wrote down, for the commands that show it.
#pragma once

#include <filesystem>
#include <optional>

#include "cli/arguments/sim_arguments.h"
#include "engine/watch/watch_state.h"

namespace tbx {

/// `folder`: of the cluster's files. Empty if nobody has watched the cluster for a day: what differs now may have begun
/// since. Also empty for a damaged file, which tbx watch reports.
std::optional<WatchState> last_watched(const std::filesystem::path& folder, const SimArguments& sim);

}  // namespace tbx
