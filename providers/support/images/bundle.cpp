#include "providers/support/images/bundle.h"

#include <archive_entry.h>

#include <cerrno>
#include <fstream>
#include <vector>

#include <fmt/format.h>

#include "providers/support/files/draft.h"
#include "providers/support/images/archive_writer.h"
#include "providers/support/images/file_sum.h"
#include "specs/base/sha256.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

/// The list of checksums, in the format of `sha256sum --check`.
constexpr const char* list_of_sums = "sha256sums.txt";

std::string line_of(const std::string& sum, const std::string& name) { return fmt::format("{}  {}\n", sum, name); }

/// Reads a bundle from front to back.
class Reader {
 public:
  explicit Reader(const fs::path& bundle)
      : path_(bundle), stream_(bundle, std::ios::binary), archive_(archive_read_new(), &archive_read_free) {
    archive_read_support_format_cpio(archive_.get());
    archive_read_open(archive_.get(), this, nullptr, read_on, nullptr);
  }

  bool is_open() const { return stream_.is_open(); }

  /// The name of the next file; empty at the end.
  Result<std::string> next() {
    archive_entry* entry = nullptr;
    const int state = archive_read_next_header(archive_.get(), &entry);
    if (state == ARCHIVE_EOF) return std::string();
    const char* name = state == ARCHIVE_OK ? archive_entry_pathname(entry) : nullptr;
    return name == nullptr ? Result<std::string>(damaged()) : std::string(name);
  }

  /// The file's next bytes; empty at its end.
  Result<std::string_view> piece() {
    const la_ssize_t size = archive_read_data(archive_.get(), data_.data(), data_.size());
    return size < 0 ? Result<std::string_view>(damaged())
                    : std::string_view(data_.data(), static_cast<std::size_t>(size));
  }

  tl::unexpected<Error> damaged() const {
    const char* why = archive_error_string(archive_.get());
    return failure(ErrorKind::malformed_answer,
                   fmt::format("{} is not a bundle made by tbx fetch, or it is damaged", text_from_path(path_)),
                   why == nullptr ? "" : why);
  }

 private:
  static la_ssize_t read_on(archive* /*of*/, void* self, const void** bytes) {
    auto& reader = *static_cast<Reader*>(self);
    reader.stream_.read(reader.buffer_.data(), static_cast<std::streamsize>(reader.buffer_.size()));
    *bytes = reader.buffer_.data();
    return reader.stream_.gcount();
  }

  fs::path path_;
  std::ifstream stream_;
  std::string buffer_ = std::string(archive_piece_bytes, '\0');
  std::string data_ = std::string(archive_piece_bytes, '\0');
  std::unique_ptr<archive, decltype(&archive_read_free)> archive_;
};

/// Files that were unpacked under a temporary name. They are removed unless all of them are kept.
class Drafts {
 public:
  Drafts() = default;
  ~Drafts() {
    std::error_code ignored;
    for (const auto& [name, place] : files) fs::remove(draft_beside(place), ignored);
  }
  Drafts(const Drafts&) = delete;
  Drafts& operator=(const Drafts&) = delete;

  /// An existing file with the same content stays: a VM may have it in its drive, and Windows can't replace open files.
  Status keep() const {
    for (const auto& [name, place] : files) {
      Status is_kept = keep_draft(place);
      if (!is_kept && sum_of_file(place) != sums.at(name)) return is_kept;
    }
    return {};
  }

  BundledFiles files;
  std::map<std::string, std::string> sums;
};

/// Unpacks the current file into a draft beside `place`, and returns the file's checksum.
Result<std::string> unpack(Reader& reader, const fs::path& place, const std::stop_token& stop) {
  std::error_code error;
  fs::create_directories(place.parent_path(), error);
  remove_left_drafts(place.parent_path());
  std::ofstream to(draft_beside(place), std::ios::binary | std::ios::trunc);
  Sha256 digest;
  while (true) {
    const auto piece = reader.piece();
    if (!piece) return tl::unexpected(piece.error());
    if (piece->empty()) break;
    digest.add(*piece);
    to.write(piece->data(), static_cast<std::streamsize>(piece->size()));
    if (!to) break;
    if (stop.stop_requested()) return failure(ErrorKind::cancelled, "interrupted while unpacking the bundle");
  }
  to.close();
  return to ? Result<std::string>(digest.hex()) : cannot_write(place, std::error_code(errno, std::generic_category()));
}

Result<std::string> text_of(Reader& reader) {
  std::string text;
  while (true) {
    const auto piece = reader.piece();
    if (!piece) return tl::unexpected(piece.error());
    if (piece->empty()) return text;
    text += *piece;
  }
}

Status write_archive(const BundledFiles& files, const fs::path& to, const std::stop_token& stop) {
  ArchiveWriter packed(to, ArchiveWriter::Format::cpio);
  std::string sums;
  for (const auto& [name, place] : files) {
    const auto sum = packed.add_file(name, place, stop);
    if (!sum) return tl::unexpected(sum.error());
    sums += line_of(*sum, name);
  }
  const Status is_written = packed.add_text(list_of_sums, sums);
  return is_written ? packed.finish() : is_written;
}

}  // namespace

Status write_bundle(const BundledFiles& files, const fs::path& bundle, const std::stop_token& stop) {
  // Removes only drafts of this bundle, since the folder belongs to the user.
  std::error_code ignored;
  for (const fs::path& left : left_drafts(bundle.parent_path(), being_written, text_from_path(bundle.filename()))) {
    fs::remove(left, ignored);
  }
  Status is_written = write_archive(files, draft_beside(bundle), stop);
  if (is_written) is_written = keep_draft(bundle);
  if (!is_written) fs::remove(draft_beside(bundle), ignored);
  return is_written;
}

Result<BundledFiles> unpack_bundle(const fs::path& bundle,
                                   const std::function<Result<fs::path>(const std::string& name)>& place_of,
                                   const std::stop_token& stop) {
  Reader reader(bundle);
  if (!reader.is_open()) return failure(ErrorKind::rejected, fmt::format("{} can't be read", text_from_path(bundle)));
  Drafts drafts;
  std::string sums;
  while (true) {
    const auto name = reader.next();
    if (!name) return tl::unexpected(name.error());
    if (name->empty()) return reader.damaged();  // the bundle ends before its list of checksums
    if (*name == list_of_sums) break;
    const auto place = place_of(*name);
    if (!place) return tl::unexpected(place.error());
    drafts.files.emplace(*name, *place);
    const auto sum = unpack(reader, *place, stop);
    if (!sum) return tl::unexpected(sum.error());
    drafts.sums.emplace(*name, *sum);
    sums += line_of(*sum, *name);
  }
  const auto wanted = text_of(reader);
  if (!wanted) return tl::unexpected(wanted.error());
  if (*wanted != sums) return reader.damaged();
  const Status kept = drafts.keep();
  return kept ? Result<BundledFiles>(drafts.files) : tl::unexpected(kept.error());
}

}  // namespace tbx
