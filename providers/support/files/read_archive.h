// One file out of a .tar.gz.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "specs/base/error.h"

namespace tbx {

/// `name`: with the folders that it lies in, "linux-amd64/helm". `malformed_answer` when this is no whole archive, when
/// it unpacks to more than `most_bytes`, or when no such file is in it.
Result<std::string> file_in_archive(std::string_view tar_gz, std::string_view name, std::size_t most_bytes);

}  // namespace tbx
