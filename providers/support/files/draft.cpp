#include "providers/support/files/draft.h"

#include <charconv>
#include <cstdint>
#include <string>

#include <fmt/format.h>

#include "providers/support/process/process_number.h"
#include "specs/base/sha256.h"
#include "specs/load/load.h"

namespace tbx {

namespace fs = std::filesystem;

namespace {

/// Identifies the system in which this process' number is valid. The ID is short, because paths may be close to
/// Windows' limit.
std::string own_count() { return sha256_hex(where_processes_are_counted()).substr(0, 4); }

/// Whether the process that wrote a draft has ended. `mark` looks like "4711.3fa2", or "4711" from earlier releases.
bool is_of_the_dead(const std::string& mark) {
  std::int64_t process = 0;
  const char* end = mark.data() + mark.size();
  const auto [rest, problem] = std::from_chars(mark.data(), end, process);
  const bool is_counted_here = rest == end || std::string(rest, end) == "." + own_count();
  return problem == std::errc() && is_counted_here && process != process_number() && !may_run(process);
}

}  // namespace

fs::path draft_beside(const fs::path& place, std::string_view kind) {
  return fs::path(place) += fmt::format("{}{}.{}", kind, process_number(), own_count());
}

fs::path place_of_draft(const fs::path& draft) {
  const std::string name = text_from_path(draft.filename());
  return draft.parent_path() / path_from_text(name.substr(0, name.rfind(being_written)));
}

std::vector<fs::path> left_drafts(const fs::path& folder, std::string_view kind, std::string_view name) {
  std::vector<fs::path> files;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    const std::string file = text_from_path(entry->path().filename());
    const std::size_t place = file.rfind(kind);
    const bool is_draft = place != std::string::npos && (name.empty() || file.substr(0, place) == name);
    if (is_draft && is_of_the_dead(file.substr(place + kind.size()))) files.push_back(entry->path());
  }
  return files;
}

void remove_left_drafts(const fs::path& folder, std::string_view kind) {
  std::error_code ignored;
  for (const fs::path& file : left_drafts(folder, kind)) fs::remove_all(file, ignored);
}

Status keep_draft(const fs::path& place) {
  std::error_code error;
  fs::rename(draft_beside(place), place, error);
  return error ? Status(cannot_write(place, error)) : Status();
}

Status keep_draft_unless_there(const fs::path& place) {
  Status kept = keep_draft(place);
  std::error_code ignored;
  if (kept || !fs::exists(place, ignored)) return kept;
  fs::remove_all(draft_beside(place), ignored);
  return {};
}

tl::unexpected<Error> cannot_write(const fs::path& file, const std::error_code& why) {
  return failure(ErrorKind::rejected, fmt::format("{} can't be written: {}", text_from_path(file), why.message()));
}

}  // namespace tbx
