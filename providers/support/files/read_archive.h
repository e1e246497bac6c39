// Extracts one file from a .tar.gz.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "specs/base/error.h"

namespace tbx {

/// `name` is the full path in the archive, such as "linux-amd64/helm". The error is `malformed_answer` if the archive
/// is damaged, unpacks to more than `most_bytes`, or lacks the file.
Result<std::string> file_in_archive(std::string_view tar_gz, std::string_view name, std::size_t most_bytes);

}  // namespace tbx
