// The Git repository that the cluster file lies in, seen from its checkout. Neither the working files nor the index of
// whoever works there are touched.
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
  /// Opens the checkout that holds `spec_file`. rejected: there is no checkout, or it has no remote.
  static Result<GitBranch> open(Tools& tools, const std::filesystem::path& spec_file, std::string branch);

  /// Where the cluster file lies in the repository, with slashes.
  const std::string& file() const { return file_; }
  const std::string& branch() const { return branch_; }
  /// The name of the remote.
  const std::string& remote() const { return remote_; }

  /// Fetches the branch and returns its newest commit. Fails if Git would need to ask for a password.
  Result<std::string> fetch() const;
  /// The first line of a commit's message.
  std::string subject_of(const std::string& commit) const;
  /// Whether `later` was built on `earlier`. True where `earlier` is no longer known.
  bool is_after(const std::string& later, const std::string& earlier) const;
  /// The cluster file in a commit, which may be HEAD. rejected: the commit does not have the file.
  Result<std::string> text_of(const std::string& commit) const;
  /// Writes all files of the commit into `folder`, in place of what is there. Links become texts, so that they lead
  /// nowhere, and line ends stay as they are committed.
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
