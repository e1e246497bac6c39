// docs/a-week-with-git.md and the workflow of examples/gitops, command by command: the built program, Git, and a `gh`
// that keeps a repository, its releases and its comments.
#include <cstdlib>
#include <stdexcept>

#include <fmt/format.h>
#include <yaml-cpp/yaml.h>
#include <nlohmann/json.hpp>

#include "providers/support/tools/local_tools.h"
#include "tests/support/command_line.h"
#include "tests/support/places.h"
#include "tests/support/texts/text_of.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

/// A fake gh. From a filter it reads only two strings: the comment's author and its beginning. If the file read-only
/// exists, it refuses to write, as for a fork.
constexpr const char* gh = R"py(#!/usr/bin/env python3
import json, os, re, subprocess, sys
home = os.environ["FORGE"]; words = sys.argv[1:]; line = " ".join(words)
def git(*words): return subprocess.run(["git", *words], check=True, capture_output=True).stdout
def after(option): return words[words.index(option) + 1]
def comments(): return json.load(open(home + "/comments.json"))
def save(all):
    if os.path.exists(home + "/read-only"): sys.exit("HTTP 403: Resource not accessible by integration")
    json.dump(all, open(home + "/comments.json", "w"))
if line.startswith("repo create"):
    git("init", "--quiet", "--bare", "--initial-branch", "main", home + "/repository")
    git("remote", "add", "origin", home + "/repository"); git("push", "--quiet", "--set-upstream", "origin", "HEAD")
elif line.startswith("pr create"):
    open(home + "/branch", "w").write(git("branch", "--show-current").decode().strip())
elif line.startswith("pr merge"):
    git("push", "--quiet", "origin", "origin/" + open(home + "/branch").read() + ":refs/heads/main")
elif line.startswith("release download"):
    os.makedirs(home + "/tbx-1/bin", exist_ok=True)
    if not os.path.exists(home + "/tbx-1/bin/tbx"): os.symlink(os.environ["TBX"], home + "/tbx-1/bin/tbx")
    subprocess.run(["tar", "--create", "--gzip", "--directory", home, "tbx-1"], check=True)
elif "/contents/" in line:
    file, branch = re.search(r"/contents/(\S+)\?ref=(\S+)", line).groups()
    sys.stdout.buffer.write(git("--git-dir", home + "/repository", "show", branch + ":" + file))
elif "--jq" in words:
    author, begin = re.findall(r'"([^"]*)"', after("--jq"))
    for each in comments():
        if each["user"] == author and each["body"].startswith(begin): print(each["id"])
elif line.startswith("pr comment"):
    body = open(after("--body-file")).read()
    save(comments() + [{"id": len(comments()) + 1, "user": "github-actions[bot]", "body": body}])
elif "PATCH" in words:
    number = int(re.search(r"comments/(\d+)", line)[1]); body = open(after("--field").removeprefix("body=@")).read()
    save([{**each, "body": body} if each["id"] == number else each for each in comments()])
else: sys.exit("unknown command: gh " + line)
)py";

/// A fake systemctl. It runs a restarted unit once.
constexpr const char* systemctl = R"sh(#!/bin/sh
[ "$2" = restart ] || exit 0
eval "$(sed --quiet 's/^ExecStart=//p' "$XDG_CONFIG_HOME/systemd/user/$3") --once"
)sh";

/// `pc/` has the cluster and its secrets, `ci/` is what a runner has.
class WeekWithGit : public CommandTest {
 protected:
  static std::string here(const std::string& name) { return (fs::current_path() / name).string(); }

  WeekWithGit() {
    for (const char* folder : {"pc", "bin", "forge", "runner"}) fs::create_directory(folder);
    for (const auto& [name, text] : {std::pair("gh", gh), std::pair("systemctl", systemctl)}) {
      write(std::string("bin/") + name, text);
      fs::permissions(std::string("bin/") + name, fs::perms::owner_all);
    }
    fs::create_symlink(built_program(), "bin/tbx");
    write("forge/comments.json", R"([{"id": 1, "user": "eve", "body": "<!-- tbx plan homelab --> not ours"}])");
    write("pc/cluster.yaml",
          "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: homelab}\nspec:\n  kubernetes: {version: v1.35.4}\n  "
          "workers: {count: 1}\n");
    run("pc", "tbx apply cluster.yaml --yes");
  }

  /// Runs a command in the same shell that GitHub uses.
  static std::string run(const std::string& folder, const std::string& command, int code = 0) {
    const std::string name = "somebody", address = "somebody@example.invalid";
    const ToolEnvironment environment{{"PATH", here("bin") + ":" + std::getenv("PATH")},
                                      {"TBX", built_program()},
                                      {"TBX_SIM", here("w.json")},
                                      {"FORGE", here("forge")},
                                      {"XDG_CONFIG_HOME", here("settings")},
                                      {"GIT_AUTHOR_NAME", name},
                                      {"GIT_AUTHOR_EMAIL", address},
                                      {"GIT_COMMITTER_NAME", name},
                                      {"GIT_COMMITTER_EMAIL", address},
                                      {"RUNNER_TEMP", here("runner")},
                                      {"GITHUB_WORKSPACE", here("ci")},
                                      {"GITHUB_STEP_SUMMARY", here("summary.md")},
                                      {"GH_REPO", "somebody/homelab"},
                                      {"PR", "1"}};
    const auto output = LocalTools().run({.tool = "bash",
                                          .arguments = {"-e", "-o", "pipefail", "-c", "cd " + folder + "\n" + command},
                                          .environment = environment,
                                          .deadline_seconds = 120});
    if (!output) throw std::runtime_error(output.error().message);
    EXPECT_EQ(output->exit_code, code) << command << "\n" << output->out << output->err;
    return output->out + output->err;
  }

  /// The blocks of commands below a heading of a page; nobody is there to say yes.
  static std::vector<std::string> commands(const std::string& page, const std::string& heading) {
    const std::string text = text_of(fs::path(source_root()) / "docs" / page);
    const std::size_t begin = text.find("\n## " + heading);
    const std::string section = text.substr(begin, text.find("\n## ", begin + 1) - begin);
    const std::string fence = "```sh\n";
    std::vector<std::string> blocks;
    for (std::size_t at = section.find(fence); at != std::string::npos; at = section.find(fence, at + 1)) {
      const std::size_t first = at + fence.size();
      std::string block = section.substr(first, section.find("```\n", first) - first);
      if (block.ends_with("tbx apply cluster.yaml\n")) block.insert(block.size() - 1, " --yes");
      blocks.push_back(std::move(block));
    }
    return blocks;
  }

  static void follow_monday() {
    run("pc", commands("a-week-with-git.md", "Monday").at(0));
    run(".", "git clone --quiet forge/repository dev");
  }

  /// The steps of the workflow, on a new checkout of what was pushed. `code`: of the step that plans.
  static void run_workflow(int code = 0) {
    for (const char* folder : {"ci", "runner"}) fs::remove_all(folder);
    fs::create_directory("runner");
    run(".", "git clone --quiet --branch \"$(cat forge/branch)\" forge/repository ci");
    const YAML::Node workflow = YAML::LoadFile(source_root() + "/examples/gitops/github-plan.yml");
    std::string variables = "unset TBX_SIM\n";
    for (const auto& each : workflow["env"]) {
      variables += fmt::format("export {}='{}'\n", each.first.as<std::string>(), each.second.as<std::string>());
    }
    for (const YAML::Node& step : workflow["jobs"]["plan"]["steps"]) {
      if (step["run"]) run("ci", variables + step["run"].as<std::string>(), step["id"] ? code : 0);
    }
  }

  /// Pushes an edit to the pull request. Gives its comment.
  static std::string comment_after(const std::string& edit, int code = 0) {
    run("dev",
        fmt::format("sed --in-place '{}' cluster.yaml; git commit --quiet --all --message x; git push --quiet", edit));
    run_workflow(code);
    const auto comments = nlohmann::json::parse(read("forge/comments.json"));
    EXPECT_EQ(comments.size(), 2U) << "one, and that of somebody else";
    return comments.at(1).at("body");
  }

  /// Runs this computer's watch five minutes later, and returns its output.
  static std::string said_by_watch() {
    return run("pc", "tbx world \"$TBX_SIM\" wait 5m; systemctl --user restart tbx-watch-homelab.service");
  }
};

TEST_F(WeekWithGit, TheCommandsOfTheGitGuideWork) {
  follow_monday();
  EXPECT_EQ(run("pc", "git ls-files"), "cluster.yaml\n") << "no secrets";
  EXPECT_TRUE(contains(run("dev", "git show origin/tbx/homelab:README.md"), "**homelab runs.**"));

  const auto wednesday = commands("a-week-with-git.md", "Wednesday");
  run("dev", wednesday.at(0));
  run_workflow();
  EXPECT_TRUE(contains(read("summary.md"), "homelab-worker-02"));
  run("dev", wednesday.at(1));
  EXPECT_TRUE(contains(said_by_watch(), "(A second worker) waits for you"));
  run("pc", wednesday.at(2) + "tbx plan cluster.yaml --detailed-exitcode");

  run("pc", commands("a-week-with-git.md", "Thursday").at(0));
  run("dev", "tbx scale cluster.yaml worker=3; git commit --quiet --all --message 'A third one'; git push --quiet");
  run("dev", wednesday.at(1));
  EXPECT_TRUE(contains(said_by_watch(), "(A third one) is applied"));
  EXPECT_TRUE(contains(run("pc", "tbx status cluster.yaml"), "homelab-worker-03"));

  run("dev", "sed --in-place s/v1.35.4/v1.36.8/ cluster.yaml; git commit --quiet --all --message Upgrade; git push");
  run("dev", wednesday.at(1));
  EXPECT_TRUE(contains(said_by_watch(), "(Upgrade) waits for you"));
  run("pc", commands("a-week-with-git.md", "Friday").at(0) + "tbx plan cluster.yaml --detailed-exitcode");
}

TEST_F(WeekWithGit, TheCiWorkflowKeepsOnePullRequestCommentUpToDate) {
  follow_monday();
  run("dev", "git switch --quiet --create edits; git push --quiet --set-upstream origin edits; gh pr create --fill");
  EXPECT_TRUE(contains(comment_after("s/count: 1/count: 2/"), "homelab-worker-02"));
  EXPECT_TRUE(contains(comment_after("s/count: 2/cuont: 2/", 1), "did you mean \"count\"?"));
  const std::string last = comment_after("s/cuont: 2/count: 3/");
  EXPECT_TRUE(contains(last, "homelab-worker-03"));

  write("forge/read-only", "");
  fs::remove("summary.md");
  EXPECT_EQ(comment_after("s/count: 3/count: 4/"), last) << "as for a fork";
  EXPECT_TRUE(contains(read("summary.md"), "-04 (2 nodes)"));
}

/// docs/review-a-plan.md. The runner has no _out.
TEST_F(WeekWithGit, APlanReviewedInCiStillAppliesAfterAHostRestart) {
  follow_monday();
  run("pc", "tbx observe cluster.yaml -o ../dev/snapshot.json");
  const std::string ci = "unset TBX_SIM; ";
  run("dev", ci + "tbx plan cluster.yaml --from snapshot.json --detailed-exitcode; tbx drift cluster.yaml --from "
                  "snapshot.json");
  run("dev", "tbx scale cluster.yaml worker=2; git commit --quiet --all --message x; git push --quiet");
  run("dev", ci + "tbx plan cluster.yaml --from snapshot.json --detailed-exitcode", 2);
  run("dev",
      ci + "tbx plan cluster.yaml --from snapshot.json --at-most none -o plan.json --format markdown > comment.md");
  run("pc", "git pull --quiet; cp ../dev/plan.json .; tbx world \"$TBX_SIM\" readdress");
  const auto reviewed = commands("review-a-plan.md", "Apply exactly the reviewed plan").at(0);
  run("pc", reviewed.substr(reviewed.find("tbx plan plan.json")));
  run("pc", "tbx plan cluster.yaml --detailed-exitcode");
}

}  // namespace
}  // namespace tbx::test
