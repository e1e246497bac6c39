// Follows the branch of `tbx watch --branch`, and finds its newest commit with a usable cluster file.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/arguments/watch_arguments.h"
#include "cli/commands/watch/git_branch.h"
#include "engine/watch/watch_step.h"
#include "specs/load/load.h"

namespace tbx {

/// The version of the cluster file that the watch currently works with.
struct WantedFile {
  /// Holds the secrets of all files that were read.
  std::unique_ptr<SecretKeeper> secrets = std::make_unique<SecretKeeper>();
  LoadedSpec loaded = {};      ///< its `spec` is never empty
  std::string version = {};    ///< the commit, or the digest of the file
  std::string title = {};      ///< "commit 1a2b3c4d (cert-manager 1.22.0)"
  bool may_be_applied = true;  ///< false if the file is unusable and `loaded` holds the last applied file instead
};

class FollowedBranch {
 public:
  /// The files of the branch's commits are kept in `folder`.
  FollowedBranch(GitBranch git, std::filesystem::path folder) : git_(std::move(git)), folder_(std::move(folder)) {}

  /// Fetches the branch. Adds a message to the state if the file has mistakes, names another cluster or is gone, if the
  /// history was rewritten, or if the remote has not answered for a day. Empty if no commit has a usable file.
  std::optional<WantedFile> newest(const WatchArguments& arguments, WatchState& state, const WatchTime& time) const;

 private:
  void fetch(WatchState& state, const WatchTime& time) const;
  void note_silence(const Error& error, WatchState& state, const WatchTime& time) const;
  LoadedSpec load(const std::string& commit, const WatchArguments& arguments, const std::string& cluster,
                  const SecretKeeper& keeper) const;
  WantedFile wanted(const std::string& commit, LoadedSpec loaded, std::unique_ptr<SecretKeeper> secrets) const;
  void remove_others(const std::string& commit) const;

  GitBranch git_;
  std::filesystem::path folder_;
};

}  // namespace tbx
