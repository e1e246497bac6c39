// Several texts as one .tar.gz, which Windows opens by itself.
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

/// In the format of POSIX (ustar), packed by gzip. The same input gives the same bytes. `changed_at`: seconds since
/// 1970, of every member.
std::string pack_archive(const std::vector<ArchiveMember>& members, std::int64_t changed_at);

/// For its owner alone, and whole or not at all. Error: rejected, it can't be written.
Status write_archive(const std::filesystem::path& path, const std::vector<ArchiveMember>& members,
                     std::int64_t changed_at);

}  // namespace tbx
