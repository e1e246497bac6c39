#include "cli/commands/watch/git_branch.h"

#include <fmt/format.h>

#include <algorithm>

#include "specs/base/text_layout.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

constexpr double seconds_for_network = 120;
constexpr double seconds_for_files = 120;

/// An environment in which Git never asks for a password, not even in a window.
ToolEnvironment asks_nobody() {
  return {{"GIT_TERMINAL_PROMPT", "0"}, {"GCM_INTERACTIVE", "never"}, {"GIT_ASKPASS", ""}};
}

std::string first_line(const std::string& text) { return text.substr(0, text.find('\n')); }

/// The ref that holds tbx's copy of the branch, separate from the refs that the user fetches.
std::string kept_as(const std::string& branch) { return "refs/tbx/" + branch; }

}  // namespace

Result<std::string> GitBranch::git(Call call) const {
  const std::string name = call.words.front();
  std::vector<std::string> arguments{"-C", text_from_path(folder_), "-c", "core.autocrlf=false",
                                     "-c", "core.symlinks=false"};
  arguments.insert(arguments.end(), call.words.begin(), call.words.end());
  ToolEnvironment environment = asks_nobody();
  environment.merge(call.environment);
  const auto output = tools_->run({.tool = "git",
                                   .arguments = std::move(arguments),
                                   .input = std::move(call.input),
                                   .environment = std::move(environment),
                                   .deadline_seconds = call.deadline_seconds,
                                   .effect = call.effect});
  if (!output) return tl::unexpected(output.error());
  if (output->exit_code != 0) {
    return failure(ErrorKind::rejected, fmt::format("git {} failed: {}", name, first_line(printable(output->err))));
  }
  return output->out.substr(0, output->out.find_last_not_of("\r\n") + 1);
}

Result<GitBranch> GitBranch::open(Tools& tools, const fs::path& spec_file, std::string branch) {
  std::error_code ignored;
  const fs::path file = fs::absolute(spec_file, ignored).lexically_normal();
  GitBranch opened(tools, file.parent_path(), std::move(branch));
  const auto prefix = opened.git({.words = {"rev-parse", "--show-prefix"}});
  if (!prefix) return tl::unexpected(prefix.error());
  const auto remotes = opened.git({.words = {"remote"}});
  if (!remotes) return tl::unexpected(remotes.error());
  if (remotes->empty()) {
    return failure(ErrorKind::rejected,
                   fmt::format("the Git repository of {} has no remote to follow: add one with git remote add",
                               text_from_path(spec_file)));
  }
  const bool has_origin = ("\n" + *remotes + "\n").find("\norigin\n") != std::string::npos;
  opened.remote_ = has_origin ? "origin" : first_line(*remotes);
  opened.file_ = *prefix + text_from_path(file.filename());
  return opened;
}

Result<std::string> GitBranch::fetch() const {
  const std::string kept = kept_as(branch_);
  return git({.words = {"fetch", "--quiet", "--no-tags", "--no-write-fetch-head", remote_,
                        fmt::format("+refs/heads/{}:{}", branch_, kept)},
              .deadline_seconds = seconds_for_network})
      .and_then([&](const std::string&) {
        return git({.words = {"rev-parse", "--verify", kept + "^{commit}"}});
      });
}

std::string GitBranch::subject_of(const std::string& commit) const {
  return git({.words = {"log", "-1", "--format=%s", commit}}).value_or("");
}

bool GitBranch::is_after(const std::string& later, const std::string& earlier) const {
  if (!git({.words = {"cat-file", "-e", earlier + "^{commit}"}})) return true;
  return git({.words = {"merge-base", "--is-ancestor", earlier, later}}).has_value();
}

Result<std::string> GitBranch::text_of(const std::string& commit) const {
  return git({.words = {"show", fmt::format("{}:{}", commit, file_)}});
}

Status GitBranch::write_files(const std::string& commit, const fs::path& folder) const {
  std::error_code error;
  const fs::path whole = fs::absolute(folder, error);
  fs::remove_all(whole, error);
  if (!error) fs::create_directories(whole, error);
  if (error) {
    return failure(ErrorKind::rejected, fmt::format("{} can't be written: {}", text_from_path(whole), error.message()));
  }
  // Use a separate index: the checkout's index holds what the user is about to commit.
  fs::path index = whole;
  index += ".index";
  fs::remove(index, error);
  const ToolEnvironment environment{{"GIT_INDEX_FILE", text_from_path(index)}};
  const auto written =
      git({.words = {"read-tree", commit}, .environment = environment}).and_then([&](const std::string&) {
        return git({.words = {"checkout-index", "--all", "--force", "--prefix=" + text_from_path(whole) + "/"},
                    .environment = environment,
                    .deadline_seconds = seconds_for_files});
      });
  fs::remove(index, error);
  return written ? Status() : tl::unexpected(written.error());
}

Status GitBranch::publish(const std::string& to_branch, const std::vector<std::pair<std::string, std::string>>& files,
                          const std::string& subject) const {
  std::string tree;
  for (const auto& [name, text] : files) {
    const auto blob = git({.words = {"hash-object", "-w", "--stdin"}, .input = text});
    if (!blob) return tl::unexpected(blob.error());
    tree += fmt::format("100644 blob {}\t{}\n", *blob, name);
  }
  const ToolEnvironment author{{"GIT_AUTHOR_NAME", "tbx watch"},
                               {"GIT_AUTHOR_EMAIL", "tbx@localhost"},
                               {"GIT_COMMITTER_NAME", "tbx watch"},
                               {"GIT_COMMITTER_EMAIL", "tbx@localhost"}};
  const auto pushed = git({.words = {"mktree"}, .input = tree})
                          .and_then([&](const std::string& made) {
                            return git({.words = {"commit-tree", made, "-m", subject}, .environment = author});
                          })
                          .and_then([&](const std::string& commit) {
                            return git({.words = {"push", "--quiet", "--force", "--no-verify", remote_,
                                                  fmt::format("{}:refs/heads/{}", commit, to_branch)},
                                        .deadline_seconds = seconds_for_network,
                                        .effect = ToolEffect::changes});
                          });
  return pushed ? Status() : tl::unexpected(pushed.error());
}

}  // namespace tbx
