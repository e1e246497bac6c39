// The checksum of a file, however large it is.
#pragma once

#include <filesystem>
#include <string>

namespace tbx {

/// SHA-256, 64 lower-case digits; that of nothing where the file can't be read.
std::string sum_of_file(const std::filesystem::path& file);

}  // namespace tbx
