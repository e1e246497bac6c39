// Files that are there whole or not at all: they grow under another name.
#pragma once

#include <filesystem>
#include <string_view>
#include <system_error>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

/// What stands between a file's name and the mark of the process that writes it.
inline constexpr std::string_view being_written = ".new-";

/// Where this process writes the file for `place` first: beside it, so that one rename is enough.
std::filesystem::path draft_beside(const std::filesystem::path& place, std::string_view kind = being_written);

/// The file that a draft becomes.
std::filesystem::path place_of_draft(const std::filesystem::path& draft);

/// What processes left in a folder that were killed; of the file with this name, or of any. Those whose processes are
/// counted elsewhere, as in WSL or a container that shares the folder, may live, and are none.
std::vector<std::filesystem::path> left_drafts(const std::filesystem::path& folder,
                                               std::string_view kind = being_written, std::string_view name = {});
void remove_left_drafts(const std::filesystem::path& folder, std::string_view kind = being_written);

/// Gives it its name, in place of a file that had it. Errors: rejected.
Status keep_draft(const std::filesystem::path& place);

/// The same for a file that has the same content whoever makes it: one that another process put there meanwhile, and
/// may use already, is as good.
Status keep_draft_unless_there(const std::filesystem::path& place);

/// "FILE can't be written: no space left on device"
tl::unexpected<Error> cannot_write(const std::filesystem::path& file, const std::error_code& why);

}  // namespace tbx
