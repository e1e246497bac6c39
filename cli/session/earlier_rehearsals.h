// Earlier releases kept the files of rehearsals together with those of the real cluster. This separates them.
#pragma once

#include <filesystem>
#include <string>

#include "cli/terminal/terminal.h"
#include "specs/base/error.h"

namespace tbx {

/// Moves each file whose content marks it as simulated from `real` to `<real>.simulated`, and tells the user.
Status move_rehearsal_aside(const std::filesystem::path& real, const Streams& streams);

/// Copies the credentials of this world's machines into `folder`. Searches `real`, `<real>.simulated` and the folders
/// of other worlds. Does nothing if none has them, or if `folder` already has credentials.
Status go_on_with_rehearsal(const std::filesystem::path& real, const std::string& world_file,
                            const std::filesystem::path& folder);

}  // namespace tbx
