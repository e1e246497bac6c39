// Runs a program in the foreground: it has tbx's terminal until it ends.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

/// Starts the program with tbx's streams, folder and environment, forwards signals to it, and waits for its end.
/// Returns its exit code, or 128 plus the number of the signal that ended it, as a shell does. Fails if the program
/// can't be started, and always on Windows, where nothing needs this function.
Result<int> run_attached(const std::filesystem::path& program, std::vector<std::string> arguments);

}  // namespace tbx
