// Earlier releases kept the files of rehearsals together with those of the real cluster. This separates them.
#pragma once

#include <filesystem>
#include <string>

#include "cli/terminal/terminal.h"
#include "specs/base/error.h"

namespace tbx {

/// Moves what is of a simulated cluster, by each file's own words, from `real` to `<real>.simulated`, and says so.
Status move_rehearsal_aside(const std::filesystem::path& real, const Streams& streams);

/// Copies from `real`, from where such files were moved to, or from beside another world what the machines of this one
/// were made with. Nothing where there is none, or where `folder` has files of its own.
Status go_on_with_rehearsal(const std::filesystem::path& real, const std::string& world_file,
                            const std::filesystem::path& folder);

}  // namespace tbx
