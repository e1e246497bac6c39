// Computes the checksum of a file of any size.
#pragma once

#include <filesystem>
#include <string>

namespace tbx {

/// Returns the SHA-256 as 64 lower-case digits. A file that can't be read counts as empty.
std::string sum_of_file(const std::filesystem::path& file);

}  // namespace tbx
