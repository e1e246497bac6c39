#include "cli/commands/watch/followed_branch.h"

#include <fmt/format.h>

#include <algorithm>

#include "cli/commands/watch/commit_file.h"
#include "specs/base/text_layout.h"
#include "specs/base/time_text.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

LoadedSpec only_problem(const std::string& file, std::string message) {
  LoadedSpec loaded;
  loaded.problems.push_back({.file = file, .path = {}, .message = std::move(message)});
  return loaded;
}

Message message_of(MessageKind kind, Urgency urgency, std::string title) {
  Message message;
  message.kind = kind;
  message.urgency = urgency;
  message.title = std::move(title);
  return message;
}

/// Returns the problem's position, such as "cluster.yaml:5:28", with the path relative to the repository.
std::string place_of(const Problem& problem, const fs::path& files) {
  std::string file = problem.file;
  const std::string above = text_from_path(files) + "/";
  if (file.starts_with(above)) file = file.substr(above.size());
  return problem.line == 0 ? file : fmt::format("{}:{}:{}", file, problem.line, problem.column);
}

}  // namespace

void FollowedBranch::note_silence(const Error& error, WatchState& state, const WatchTime& time) const {
  BranchState& branch = state.branch;
  const bool was_away = time.now_seconds - state.looked_seconds > 2 * time.interval_seconds;
  if (branch.silent_seconds == 0 || was_away) branch.silent_seconds = time.now_seconds;
  if (branch.is_silence_told || time.now_seconds - branch.silent_seconds < day_seconds) return;
  branch.is_silence_told = true;
  Message message = message_of(
      MessageKind::silent, Urgency::warning,
      fmt::format("{}: tbx has not been able to read the branch {} for a day", state.cluster, git_.branch()));
  message.things = {{git_.remote(), error.message}};
  tell(state, std::move(message), time.now_seconds);
}

void FollowedBranch::fetch(WatchState& state, const WatchTime& time) const {
  const Result<std::string> newest = git_.fetch();
  if (!newest) return note_silence(newest.error(), state, time);
  BranchState& branch = state.branch;
  branch.fetched_seconds = time.now_seconds;
  branch.silent_seconds = 0;
  if (std::exchange(branch.is_silence_told, false)) {
    tell(state,
         message_of(MessageKind::silent, Urgency::good,
                    fmt::format("{}: branch {} can be read again", state.cluster, git_.branch())),
         time.now_seconds);
  }
  const std::string before = std::exchange(branch.commit, *newest);
  if (before.empty() || before == *newest || git_.is_after(*newest, before)) return;
  Message message =
      message_of(MessageKind::history_rewritten, Urgency::notice,
                 fmt::format("{}: the history of the branch {} was rewritten, and tbx watch follows the new one",
                             state.cluster, git_.branch()));
  message.things = {{short_id(*newest),
                     fmt::format("no longer contains {}, the last commit that tbx watch saw there", short_id(before))}};
  tell(state, std::move(message), time.now_seconds);
}

LoadedSpec FollowedBranch::load(const std::string& commit, const WatchArguments& arguments, const std::string& cluster,
                                const SecretKeeper& keeper) const {
  const fs::path files = folder_ / commit;
  std::error_code error;
  if (!fs::is_directory(files, error)) {
    // The folder gets the commit's name only after all files are written.
    const fs::path draft = folder_ / "new";
    if (const Status written = git_.write_files(commit, draft); !written) {
      return only_problem(git_.file(), written.error().message);
    }
    fs::rename(draft, files, error);
    if (error) return only_problem(git_.file(), error.message());
  }
  const NeededSecrets needed = arguments.limits.may ? NeededSecrets::all : NeededSecrets::none;
  LoadedSpec loaded = load_commit_file(files, git_.file(), arguments.variables, needed, keeper);
  if (loaded.spec && loaded.spec->name != cluster) {
    return only_problem(git_.file(),
                        fmt::format("metadata.name was changed to {}, but tbx watch follows only the cluster that it "
                                    "was started for: change the name back, or start a new tbx watch for the new name",
                                    in_quotes(loaded.spec->name)));
  }
  for (Problem& problem : loaded.problems) problem.file = place_of(problem, files);
  return loaded;
}

WantedFile FollowedBranch::wanted(const std::string& commit, LoadedSpec loaded,
                                  std::unique_ptr<SecretKeeper> secrets) const {
  const std::string subject = git_.subject_of(commit);
  return {.secrets = std::move(secrets),
          .loaded = std::move(loaded),
          .version = commit,
          .title = fmt::format("commit {}{}", short_id(commit), subject.empty() ? "" : " (" + subject + ")")};
}

void FollowedBranch::remove_others(const std::string& commit) const {
  std::error_code error;
  std::vector<fs::path> others;
  for (fs::directory_iterator entry(folder_, error), end; !error && entry != end; entry.increment(error)) {
    if (entry->path().filename() != path_from_text(commit)) others.push_back(entry->path());
  }
  for (const fs::path& other : others) fs::remove_all(other, error);
}

std::optional<WantedFile> FollowedBranch::newest(const WatchArguments& arguments, WatchState& state,
                                                 const WatchTime& time) const {
  fetch(state, time);
  BranchState& branch = state.branch;
  if (branch.commit.empty()) return {};
  auto secrets = std::make_unique<SecretKeeper>();
  LoadedSpec loaded = load(branch.commit, arguments, state.cluster, *secrets);
  if (loaded.spec) {
    branch.good = branch.commit;
    remove_others(branch.commit);
    return wanted(branch.commit, std::move(loaded), std::move(secrets));
  }
  if (branch.rejected != branch.commit) {
    branch.rejected = branch.commit;
    Message message = message_of(MessageKind::file_rejected, Urgency::warning,
                                 fmt::format("{}: commit {} can't be used: {} has a mistake", state.cluster,
                                             short_id(branch.commit), git_.file()));
    for (const Problem& problem : loaded.problems) {
      if (problem.severity == Problem::error) message.things.push_back({problem.file, problem.message});
    }
    tell(state, std::move(message), time.now_seconds);
  }
  if (branch.good.empty()) return {};
  LoadedSpec earlier = load(branch.good, arguments, state.cluster, *secrets);
  if (!earlier.spec) return {};
  return wanted(branch.good, std::move(earlier), std::move(secrets));
}

}  // namespace tbx
