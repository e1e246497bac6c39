// Files that a command writes because it was asked to.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "specs/base/error.h"

namespace tbx {

/// Replaces the file in one step, so that nobody reads half of it. A symbolic link goes on leading to its file, and the
/// file keeps its mode. Or why it can't be written.
std::optional<std::string> write_file(const std::filesystem::path& path, std::string_view text);

/// The ordinary file that an archive becomes, behind links; rejected where it would replace a device, a pipe or the
/// cluster's own file. Asked before the work that the archive takes.
Result<std::filesystem::path> place_for_output(const std::string& name, const std::string& spec_file);

/// Whether both name the same file.
bool is_same_file(const std::string& name, const std::string& spec_file);

}  // namespace tbx
