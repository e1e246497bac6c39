#include "providers/support/images/archive_writer.h"

#include <archive_entry.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include <fmt/format.h>

#include "providers/support/files/draft.h"
#include "specs/base/sha256.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

/// Writes through a stream of tbx, since libarchive can't open all paths in the same way on all systems.
la_ssize_t write_on(archive* written, void* stream, const void* bytes, std::size_t size) {
  auto& file = *static_cast<std::ofstream*>(stream);
  file.write(static_cast<const char*>(bytes), static_cast<std::streamsize>(size));
  if (file) return static_cast<la_ssize_t>(size);
  archive_set_error(written, errno, "%s", std::strerror(errno));
  return -1;
}

#ifdef _WIN32
constexpr const char* temporary_folder_variable = "TMP";
#else
constexpr const char* temporary_folder_variable = "TMPDIR";
#endif

/// Where libarchive collects the files of an ISO before it writes the ISO. Source: libarchive 3.6, __archive_mktemp().
fs::path temporary_folder() {
#ifdef _WIN32
  std::error_code ignored;
  return fs::temp_directory_path(ignored);
#else
  const char* named = std::getenv(temporary_folder_variable);
  return named == nullptr ? "/tmp" : named;
#endif
}

}  // namespace

ArchiveWriter::ArchiveWriter(const fs::path& to, Format format, const std::string& label)
    : path_(to), stream_(to, std::ios::binary | std::ios::trunc), archive_(archive_write_new(), &archive_write_free) {
  if (format == Format::iso9660) {
    archive_write_set_format_iso9660(archive_.get());
    // Joliet cuts names longer than 64 letters, and Rock Ridge is enough. Only level 3 takes files of 4 GiB and more,
    // such as layers with CUDA.
    archive_write_set_options(archive_.get(), fmt::format("volume-id={},!joliet,iso-level=3", label).c_str());
  } else {
    archive_write_set_format_cpio_odc(archive_.get());
  }
  archive_write_open(archive_.get(), &stream_, nullptr, write_on, nullptr);
}

Result<std::string> ArchiveWriter::add_file(const std::string& name, const fs::path& from,
                                            const std::stop_token& stop) {
  std::error_code error;
  const auto size = fs::file_size(from, error);
  std::ifstream file(from, std::ios::binary);
  if (error || !file) return failure(ErrorKind::rejected, fmt::format("{} can't be read", text_from_path(from)));
  Status is_written = begin(name, static_cast<std::int64_t>(size));
  Sha256 digest;
  std::uintmax_t left = size;
  std::string piece(archive_piece_bytes, '\0');
  while (is_written && (file.read(piece.data(), static_cast<std::streamsize>(piece.size())), file.gcount() > 0)) {
    const std::string_view read(piece.data(), static_cast<std::size_t>(file.gcount()));
    digest.add(read);
    left -= std::min<std::uintmax_t>(left, read.size());
    is_written = write(read);
    if (stop.stop_requested()) {
      return failure(ErrorKind::cancelled,
                     fmt::format("interrupted while writing {}", text_from_path(place_of_draft(path_))));
    }
  }
  if (is_written && left > 0) {
    return failure(ErrorKind::rejected, fmt::format("{} can't be read completely", text_from_path(from)));
  }
  return is_written ? Result<std::string>(digest.hex()) : tl::unexpected(is_written.error());
}

Status ArchiveWriter::add_text(const std::string& name, std::string_view text) {
  const Status begun = begin(name, static_cast<std::int64_t>(text.size()));
  return begun ? write(text) : begun;
}

Status ArchiveWriter::finish() {
  const bool is_whole = archive_write_close(archive_.get()) == ARCHIVE_OK;
  stream_.close();
  return is_whole && stream_ ? Status() : cannot_write();
}

Status ArchiveWriter::begin(const std::string& name, std::int64_t size) {
  const std::unique_ptr<archive_entry, decltype(&archive_entry_free)> entry(archive_entry_new(), &archive_entry_free);
  archive_entry_set_pathname(entry.get(), name.c_str());
  archive_entry_set_filetype(entry.get(), AE_IFREG);
  archive_entry_set_perm(entry.get(), 0444);
  archive_entry_set_size(entry.get(), size);
  return archive_write_header(archive_.get(), entry.get()) == ARCHIVE_OK ? Status() : cannot_write();
}

Status ArchiveWriter::write(std::string_view bytes) {
  return archive_write_data(archive_.get(), bytes.data(), bytes.size()) >= 0 ? Status() : cannot_write();
}

tl::unexpected<Error> ArchiveWriter::cannot_write() const {
  const char* said = archive_error_string(archive_.get());
  std::string why = said == nullptr ? "the operating system gives no reason" : said;
  if (why.find("temporary file") != std::string::npos) {
    why = fmt::format(
        "tbx can't write a temporary file in {}: {}. That folder needs as much free space as the finished file takes. "
        "To use another folder, set {}",
        text_from_path(temporary_folder()), std::generic_category().message(archive_errno(archive_.get())),
        temporary_folder_variable);
  }
  return failure(ErrorKind::rejected,
                 fmt::format("{} can't be written: {}", text_from_path(place_of_draft(path_)), why));
}

}  // namespace tbx
