// Many files as one.
#pragma once

#include <archive.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <stop_token>
#include <string>
#include <string_view>

#include "specs/base/error.h"

namespace tbx {

/// That are read and written at once.
inline constexpr std::size_t archive_piece_bytes = 1U << 20U;

class ArchiveWriter {
 public:
  enum class Format {
    iso9660,  ///< with the names as they are (Rock Ridge)
    cpio      ///< files of 8 GiB at most; Windows' tar opens it
  };
  /// `label`: of a medium: capitals, digits and _, at most 32.
  ArchiveWriter(const std::filesystem::path& to, Format format, const std::string& label = {});

  /// Without finish() the archive stays as it is: libarchive would fill up the file that was begun, which may be
  /// gigabytes.
  ~ArchiveWriter() { stream_.setstate(std::ios::failbit); }
  ArchiveWriter(const ArchiveWriter&) = delete;
  ArchiveWriter& operator=(const ArchiveWriter&) = delete;

  // `name`: with slashes. Errors: rejected when something can't be read or written, cancelled.
  /// Gives the SHA-256 of the file.
  Result<std::string> add_file(const std::string& name, const std::filesystem::path& from, const std::stop_token& stop);
  Status add_text(const std::string& name, std::string_view text);
  /// Before this the archive is not whole.
  Status finish();

 private:
  Status begin(const std::string& name, std::int64_t size);
  Status write(std::string_view bytes);
  tl::unexpected<Error> cannot_write() const;

  std::filesystem::path path_;
  std::ofstream stream_;
  std::unique_ptr<archive, decltype(&archive_write_free)> archive_;
};

}  // namespace tbx
