// Packs several texts into one .tar.gz, which Windows opens without extra tools.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

std::string gzip(std::string_view text);

struct ArchiveMember {
  std::string name;  ///< in ASCII, with slashes, at most 100 letters
  std::string text;
};

/// Returns a POSIX (ustar) archive, compressed by gzip. The same input gives the same bytes. `changed_at` is every
/// member's modification time, in seconds since 1970.
std::string pack_archive(const std::vector<ArchiveMember>& members, std::int64_t changed_at);

/// Writes the archive whole or not at all, readable only by its owner. The error is `rejected` if it can't be written.
Status write_archive(const std::filesystem::path& path, const std::vector<ArchiveMember>& members,
                     std::int64_t changed_at);

}  // namespace tbx
