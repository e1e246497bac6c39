// Works with the Git repository that holds the cluster file, through the user's checkout. It never touches the user's
// working files or index.
#pragma once

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

class GitBranch {
 public:
  /// Opens the checkout that holds `spec_file`. Fails with `rejected` if there is no checkout, or it has no remote.
  static Result<GitBranch> open(Tools& tools, const std::filesystem::path& spec_file, std::string branch);

  /// The cluster file's path within the repository, with forward slashes.
  const std::string& file() const { return file_; }
  const std::string& branch() const { return branch_; }
  /// The name of the remote.
  const std::string& remote() const { return remote_; }

  /// Fetches the branch and returns its newest commit. Fails if Git would need to ask for a password.
  Result<std::string> fetch() const;
  /// The first line of a commit's message.
  std::string subject_of(const std::string& commit) const;
  /// Whether `earlier` is an ancestor of `later`. Also true if Git no longer has `earlier`.
  bool is_after(const std::string& later, const std::string& earlier) const;
  /// Returns the cluster file's text in `commit`, which may be HEAD. Fails with `rejected` if the commit lacks the
  /// file.
  Result<std::string> text_of(const std::string& commit) const;
  /// Replaces the contents of `folder` with the commit's files. Symbolic links become plain files, so they can't lead
  /// outside the folder. Line endings stay as committed.
  Status write_files(const std::string& commit, const std::filesystem::path& folder) const;
  /// Makes these files the only content of a branch of the remote, as one commit without a parent.
  Status publish(const std::string& to_branch, const std::vector<std::pair<std::string, std::string>>& files,
                 const std::string& subject) const;

 private:
  GitBranch(Tools& tools, std::filesystem::path folder, std::string branch)
      : tools_(&tools), folder_(std::move(folder)), branch_(std::move(branch)) {}

  struct Call {
    std::vector<std::string> words;
    std::string input = {};
    ToolEnvironment environment = {};
    double deadline_seconds = 30;
    ToolEffect effect = ToolEffect::looks;
  };
  /// Runs Git and returns its output without the last line break. An error quotes Git's message.
  Result<std::string> git(Call call) const;

  Tools* tools_;
  std::filesystem::path folder_;  ///< the folder of the cluster file
  std::string branch_;
  std::string remote_;
  std::string file_;
};

}  // namespace tbx
