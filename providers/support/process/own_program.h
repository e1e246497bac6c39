// Where the program lies that runs here.
#pragma once

#include <filesystem>

namespace tbx {

/// Its file, with its full path; empty where the system does not tell.
std::filesystem::path own_program();

}  // namespace tbx
