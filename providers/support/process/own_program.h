// Finds the executable file of the running program.
#pragma once

#include <filesystem>

namespace tbx {

/// Returns the full path, or an empty path if the system does not tell it.
std::filesystem::path own_program();

}  // namespace tbx
