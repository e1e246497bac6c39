#include "providers/support/downloads/install_tool.h"

#include <cerrno>
#include <fstream>

#include <fmt/format.h>

#include "providers/support/files/draft.h"
#include "providers/support/files/read_archive.h"
#include "providers/support/http/fetch_file.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t largest_archive = 1U << 30U;
/// Part of a draft's name, before the mark of the process that downloads it.
constexpr std::string_view coming = ".part-";

/// Continues the first draft that a dead process left behind. If two processes want that draft, the first rename wins.
void take_up(const fs::path& place) {
  std::error_code error;
  remove_left_drafts(place.parent_path());
  for (const fs::path& file : left_drafts(place.parent_path(), coming, text_from_path(place.filename()))) {
    if (!fs::exists(draft_of(place), error)) fs::rename(file, draft_of(place), error);
    if (fs::exists(file, error)) fs::remove(file, error);
  }
}

Status put(const fs::path& place, const std::string& program) {
  const fs::path draft = draft_beside(place);
  std::ofstream stream(draft, std::ios::binary | std::ios::trunc);
  stream.write(program.data(), static_cast<std::streamsize>(program.size()));
  stream.close();
  std::error_code error = stream ? std::error_code() : std::error_code(errno, std::generic_category());
  using fs::perms;
  constexpr perms reads_and_runs = perms::group_read | perms::group_exec | perms::others_read | perms::others_exec;
  if (!error) fs::permissions(draft, perms::owner_all | reads_and_runs, error);
  // Windows can't replace a program that is running. Then another tbx has installed the same file in the meantime.
  if (!error) return keep_draft_unless_there(place);
  std::error_code ignored;
  fs::remove(draft, ignored);
  return cannot_write(place, error);
}

}  // namespace

fs::path draft_of(const fs::path& place) { return draft_beside(place, coming); }

Status install_tool(Tools& tools, const ToolSource& source, const fs::path& place, const std::stop_token& stop) {
  std::error_code error;
  fs::create_directories(place.parent_path(), error);
  if (error) return cannot_write(place.parent_path(), error);
  const auto checksums = fetch_text(tools, source.checksums_url, stop);
  if (!checksums) return tl::unexpected(checksums.error());
  const std::string checksum = checksum_in(*checksums, source.file);
  if (checksum.empty()) {
    return failure(ErrorKind::malformed_answer,
                   fmt::format("{} has no checksum for {}", source.checksums_url, source.file),
                   "A proxy may have sent its own page instead of the file: open the URL in a browser to check.");
  }
  take_up(place);
  auto program = fetch_file(tools, {source.url, checksum, draft_of(place)}, stop);
  if (program && !source.in_archive.empty()) program = file_in_archive(*program, source.in_archive, largest_archive);
  if (!program) return tl::unexpected(program.error());
  Status is_there = put(place, *program);
  if (is_there) fs::remove(draft_of(place), error);
  return is_there;
}

}  // namespace tbx
