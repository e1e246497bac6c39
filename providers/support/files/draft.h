// Writes a file under a temporary name (a draft), so that the file appears whole or not at all.
#pragma once

#include <filesystem>
#include <string_view>
#include <system_error>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

/// In a draft's name, this text separates the file's name from the mark of the writing process.
inline constexpr std::string_view being_written = ".new-";

/// Returns this process' draft for `place`. The draft lies in the same folder, so that one rename is enough.
std::filesystem::path draft_beside(const std::filesystem::path& place, std::string_view kind = being_written);

/// The file that a draft becomes.
std::filesystem::path place_of_draft(const std::filesystem::path& draft);

/// Returns the drafts that killed processes left in a folder: drafts of the file `name`, or all if `name` is empty.
/// Drafts from another system that shares the folder, such as WSL or a container, are left out: their processes may
/// still run.
std::vector<std::filesystem::path> left_drafts(const std::filesystem::path& folder,
                                               std::string_view kind = being_written, std::string_view name = {});
void remove_left_drafts(const std::filesystem::path& folder, std::string_view kind = being_written);

/// Renames the draft to `place`, replacing any existing file. Errors: rejected.
Status keep_draft(const std::filesystem::path& place);

/// Works like keep_draft(), for a file whose content is the same whoever writes it. If another process has put the file
/// there meanwhile, and may already use it, that counts as success.
Status keep_draft_unless_there(const std::filesystem::path& place);

/// Builds an error such as "FILE can't be written: no space left on device".
tl::unexpected<Error> cannot_write(const std::filesystem::path& file, const std::error_code& why);

}  // namespace tbx
