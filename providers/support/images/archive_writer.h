// Packs many files into one ISO or cpio archive.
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

/// How many bytes are read or written at a time.
inline constexpr std::size_t archive_piece_bytes = 1U << 20U;

class ArchiveWriter {
 public:
  enum class Format {
    iso9660,  ///< keeps the file names unchanged (Rock Ridge)
    cpio      ///< files of 8 GiB at most; Windows' tar opens it
  };
  /// `label` is the volume label of an ISO: at most 32 capitals, digits and _.
  ArchiveWriter(const std::filesystem::path& to, Format format, const std::string& label = {});

  /// Abandons the archive unless finish() was called. The stream is marked as failed, because libarchive would
  /// otherwise pad the unfinished member, which may write gigabytes.
  ~ArchiveWriter() { stream_.setstate(std::ios::failbit); }
  ArchiveWriter(const ArchiveWriter&) = delete;
  ArchiveWriter& operator=(const ArchiveWriter&) = delete;

  // In both functions, `name` has forward slashes. Errors: rejected when a read or write fails, cancelled.
  /// Returns the SHA-256 of the file.
  Result<std::string> add_file(const std::string& name, const std::filesystem::path& from, const std::stop_token& stop);
  Status add_text(const std::string& name, std::string_view text);
  /// The archive is complete only after this call.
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
