// A program that takes this one's place at the terminal, until it ends.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

/// Starts it with our streams, folder and environment, and waits for its end. Signals are passed on to it. Returns its
/// exit code: 128 and the signal's number if a signal ended it, as in a shell. Error: it can't be started. Not for
/// Windows, where nothing needs this.
Result<int> run_attached(const std::filesystem::path& program, std::vector<std::string> arguments);

}  // namespace tbx
