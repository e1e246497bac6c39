#include "providers/access/users_kubeconfig.h"

#include <algorithm>
#include <array>
#include <stop_token>

#include <fmt/format.h>

#include "providers/access/file_handle.h"
#include "providers/access/replace_file.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "providers/support/process/poll.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

#ifdef _WIN32
constexpr char between_files = ';';
constexpr std::array homes{"HOME", "USERPROFILE"};
#else
constexpr char between_files = ':';
constexpr std::array homes{"HOME"};
#endif

/// How often tbx tries the edit if another program changes the file between reading and writing.
constexpr int merge_attempts = 5;

std::vector<fs::path> paths_in(std::string_view list, char separator) {
  std::vector<fs::path> paths;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(separator), list.size());
    if (end > 0) paths.push_back(path_from_text(list.substr(0, end)));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return paths;
}

/// Windows may have two home folders. kubectl uses the one with a kubeconfig, else the first.
fs::path file_at_home() {
  std::vector<fs::path> files;
  for (const char* home : homes) {
    const std::string folder = read_environment(home).value_or("");
    if (!folder.empty()) files.push_back(path_from_text(folder) / ".kube" / "config");
  }
  std::error_code ignored;
  const auto used = std::ranges::find_if(files, [&](const fs::path& file) { return fs::exists(file, ignored); });
  if (used != files.end()) return *used;
  return files.empty() ? fs::path() : files.front();
}

tl::unexpected<Error> cannot_change(const fs::path& file, const std::string& why,
                                    ErrorKind kind = ErrorKind::rejected) {
  return failure(kind, fmt::format("{} can't be changed: {}", text_from_path(file), why));
}

/// The lock file that kubectl creates next to a kubeconfig while it changes it. A killed program leaves the lock file
/// behind, and then kubectl also refuses until somebody deletes that file.
class KubeconfigLock {
 public:
  static Result<KubeconfigLock> take(const fs::path& file) {
    constexpr int most_waits = 30;
    constexpr double seconds_between = 0.1;
    const fs::path place = fs::path(file) += ".lock";
    std::error_code error;
    for (int waits = 0; waits < most_waits; ++waits) {
      error = FileHandle::create(place).error();
      if (!error) return KubeconfigLock(place);
      if (!may_pass(error)) return cannot_change(file, error.message());
      pause({}, seconds_between);
    }
    return cannot_change(
        file,
        fmt::format("another program has locked the file. If no program is changing the file, delete {}",
                    text_from_path(place)),
        ErrorKind::busy);
  }
  ~KubeconfigLock() {
    std::error_code ignored;
    if (!place_.empty()) fs::remove(place_, ignored);
  }
  KubeconfigLock(KubeconfigLock&& other) noexcept : place_(std::exchange(other.place_, {})) {}
  KubeconfigLock& operator=(KubeconfigLock&&) = delete;

 private:
  /// On Windows, the name of a file that is being deleted can't be used yet.
  static bool may_pass(const std::error_code& error) {
#ifdef _WIN32
    if (error == std::errc::permission_denied) return true;
#endif
    return error == std::errc::file_exists;
  }

  explicit KubeconfigLock(fs::path place) : place_(std::move(place)) {}
  fs::path place_;
};

}  // namespace

fs::path users_kubeconfig(const fs::path& folder) {
  const fs::path own = credential_paths(folder).kubeconfig;
  for (const fs::path& file : paths_in(read_environment("KUBECONFIG").value_or(""), between_files)) {
    std::error_code ignored;
    if (!fs::equivalent(file, own, ignored)) return fs::absolute(file, ignored);
  }
  return file_at_home();
}

Result<KubeconfigEntries> own_entries(const fs::path& folder, const std::string& cluster) {
  const fs::path file = credential_paths(folder).kubeconfig;
  const auto text = read_private_file(file);
  if (!text) return tl::unexpected(text.error());
  auto entries = entries_of_one_cluster(*text, cluster);
  if (!entries) {
    return failure(ErrorKind::malformed_answer, fmt::format("{}: {}", text_from_path(file), entries.error()));
  }
  return *std::move(entries);
}

Result<bool> edit_users_kubeconfig(const fs::path& file, const KubeconfigEntries& entries, KubeconfigEdit edit) {
  std::error_code error;
  if (edit == KubeconfigEdit::merge) {
    fs::create_directories(file.parent_path(), error);
  } else if (!fs::exists(file, error)) {
    return false;
  }
  const Result<KubeconfigLock> lock = KubeconfigLock::take(file);
  if (!lock) return tl::unexpected(lock.error());
  for (int attempt = 0; attempt < merge_attempts; ++attempt) {
    const bool is_new = !fs::exists(file, error);
    const auto before = is_new ? Result<std::string>("") : read_private_file(file);
    if (!before) return tl::unexpected(before.error());
    const auto after = edit_kubeconfig(*before, entries, edit);
    if (!after) return cannot_change(file, after.error());
    if (*after == *before) return false;
    if (is_new) return write_private_file(file, *after).map([] { return true; });
    const auto replaced = replace_file(file, *before, *after);
    if (replaced) return true;
    if (replaced.error().trouble != ReplaceTrouble::changed_meanwhile) return cannot_change(file, replaced.error().why);
  }
  return cannot_change(file, "another program keeps changing the file: try again when it has finished",
                       ErrorKind::busy);
}

std::vector<fs::path> merged_into(const fs::path& folder) {
  return paths_in(read_private_file(credential_paths(folder).merged_into).value_or(""), '\n');
}

Status remember_merged_into(const fs::path& folder, const fs::path& file) {
  std::vector<fs::path> files = merged_into(folder);
  if (std::ranges::count(files, file) > 0) return {};
  files.push_back(file);
  std::string lines;
  for (const fs::path& each : files) lines += text_from_path(each) + '\n';
  return write_private_file(credential_paths(folder).merged_into, lines);
}

MergedEntries::MergedEntries(fs::path folder, std::string cluster)
    : folder_(std::move(folder)), cluster_(std::move(cluster)), files_(merged_into(folder_)) {
  if (files_.empty()) return;
  if (auto entries = own_entries(folder_, cluster_)) before_ = *std::move(entries);
}

std::vector<Error> MergedEntries::follow() const {
  std::vector<Error> errors;
  if (files_.empty()) return errors;
  const auto now = own_entries(folder_, cluster_);
  const bool is_gone = !now && now.error().kind == ErrorKind::unreachable;
  if (!now && !(is_gone && before_)) return errors;  // the cluster's kubeconfig is damaged; an apply rewrites it
  for (const fs::path& file : files_) {
    const auto done =
        edit_users_kubeconfig(file, now ? *now : *before_, now ? KubeconfigEdit::refresh : KubeconfigEdit::remove);
    if (!done) errors.push_back(done.error());
  }
  return errors;
}

}  // namespace tbx
