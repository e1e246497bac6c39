// `tbx watch` with a simulated cluster and a Git repository of its own: what a team merges, what breaks, what it hears.
#include <fmt/format.h>

#include <chrono>
#include <cstdlib>
#include <iostream>
#include <random>
#include <set>

#include "cli/commands/watch/watcher.h"
#include "providers/support/process/process_number.h"
#include "providers/support/tools/local_tools.h"
#include "tests/support/command_line.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

constexpr const char* cluster = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: ha}
spec:
  controlPlane: {count: 3, memory: 4Gi}
  workers: {count: 2, cpus: 2, memory: 4Gi, disk: 40Gi}
  addons: [cilium, metallb, traefik]
)";

std::string git(const std::string& words) {
  std::vector<std::string> arguments{"-c", "user.name=ann", "-c", "user.email=ann@example.invalid"};
  for (const std::string& word : words_of(words)) arguments.push_back(word);
  const auto output = LocalTools().run({.tool = "git", .arguments = arguments});
  EXPECT_TRUE(output && output->exit_code == 0) << words << ": " << (output ? output->err : output.error().message);
  return output ? output->out : "";
}

class WatchTest : public CommandTest {
 protected:
  /// Runs one check, five minutes after the last one. Returns a line for each message.
  static std::string told(const std::string& options = "") {
    expect(0, "world w.json wait 5m");
    const CommandResult result = expect(0, "watch pc/cluster.yaml --sim w.json --once " + options);
    std::string titles;
    for (std::size_t at = result.out.find("UTC  "); at != std::string::npos; at = result.out.find("UTC  ", at + 1)) {
      titles += result.out.substr(at + 5, result.out.find('\n', at) - at - 4);
    }
    return titles;
  }

  static void merge(const std::string& text, const std::string& subject) {
    write("dev/cluster.yaml", text);
    git("-C dev commit -qam " + subject);
    git("-C dev push -q origin HEAD:main");
  }

  /// A repository with the cluster's file, the checkout of whoever merges, and that of the computer with the cluster.
  static void make_repository() {
    git("init -q --bare -b main forge.git");
    git("clone -q forge.git dev");
    write("dev/cluster.yaml", cluster);
    git("-C dev add .");
    merge(cluster, "lab");
    git("clone -q forge.git pc");
    expect(0, "apply pc/cluster.yaml --sim w.json --yes");
  }
};

TEST_F(WatchTest, WatchAppliesMergedCommitsOnlyWithinItsImpactLimitAndTimeWindow) {
  make_repository();
  EXPECT_EQ(told("--branch main"), "");
  merge(replaced(cluster, "cpus: 2", "cpus: 3"), "three-cpus");
  const std::string commit = git("-C dev rev-parse HEAD").substr(0, 8);
  EXPECT_EQ(told("--branch main"), fmt::format("ha: commit {} (three-cpus) waits for you\n", commit));
  EXPECT_EQ(told("--branch main --may in-place"), "") << "told once";
  EXPECT_EQ(told("--branch main --may restart --between 22:00-23:00"), "") << "not at this time of day";
  EXPECT_EQ(told("--branch main --may restart"), fmt::format("ha: commit {} (three-cpus) is applied\n", commit));
  EXPECT_TRUE(contains(read("pc/cluster.yaml"), "cpus: 2")) << "nobody's checkout is touched";
  EXPECT_EQ(told("--branch main"), "");
}

TEST_F(WatchTest, WatchReportsInvalidCommitsOnceAndDetectsAForcePush) {
  make_repository();
  EXPECT_EQ(told("--branch main"), "");
  const std::vector<std::pair<std::string, std::string>> mistakes{
      {std::string(cluster) + "  oops: 1\n", "cluster.yaml:8:3"},
      {replaced(cluster, "name: ha", "name: other"), "metadata.name was changed to"},
      {replaced(cluster, "traefik]", "{name: traefik, valuesFile: ../secret.yaml}]"), "outside the repository"}};
  write("secret.yaml", "password: hidden\n");
  for (const auto& [text, mistake] : mistakes) {
    merge(text, "mistake");
    expect(0, "world w.json wait 5m");
    const std::string out = expect(0, "watch pc/cluster.yaml --sim w.json --once --branch main --may restart").out;
    EXPECT_TRUE(contains(out, "can't be used: cluster.yaml has a mistake"));
    EXPECT_TRUE(contains(out, mistake));
    EXPECT_EQ(told("--branch main --may restart"), "") << "told once";
  }
  git("-C dev reset -q --hard HEAD~2");
  git("-C dev push -q --force origin HEAD:main");
  EXPECT_TRUE(contains(told("--branch main"), "ha: the history of the branch main was rewritten"));
}

TEST_F(WatchTest, WatchPushPublishesTheClusterStateToAGitBranch) {
  make_repository();
  expect(0, "world w.json foreign-machine payroll");
  EXPECT_EQ(told("--push"), "");
  EXPECT_EQ(told("--push"), "");
  EXPECT_EQ(git("-C forge.git rev-list --count tbx/ha"), "1\n");
  EXPECT_TRUE(contains(git("-C forge.git show tbx/ha:README.md"), "**ha runs.**"));
  const std::string snapshot = git("-C forge.git show tbx/ha:snapshot.json");
  EXPECT_EQ(snapshot.find("payroll"), std::string::npos) << "a VM of somebody else";
  write("snapshot.json", snapshot);
  expect(0, "plan dev/cluster.yaml --from snapshot.json");
}

TEST_F(WatchTest, WatchRepairsDriftOnlyIfAllowed) {
  make_repository();
  EXPECT_EQ(told(), "");
  expect(0, "world w.json delete-machine ha-worker-02");
  EXPECT_EQ(told(), "");
  EXPECT_EQ(told(), "ha: ha-worker-02 is missing\n");
  EXPECT_EQ(told(), "");
  EXPECT_EQ(told("--may in-place"), "");
  EXPECT_EQ(told("--may in-place"), "ha: all is well again\n");
}

TEST_F(WatchTest, WatchRejectsInvalidOptionsAndSaysWhy) {
  const std::vector<std::pair<std::string, std::string>> mistakes{
      {"--may data-loss", "--may"},
      {"--between 22:00-06:00", "--between works only together with --may"},
      {"--may restart --between 22-6", "--between takes two times, such as 22:00-06:00, not \"22-6\""},
      {"--env PASSWORD", "so leave out --env"},
      {"--every 0", "--every takes a number of minutes from 1 to 1440, not \"0\""},
      {"--branch main", "git rev-parse failed"}};
  write("cluster.yaml", cluster);
  for (const auto& [options, mistake] : mistakes) {
    EXPECT_TRUE(contains(expect(1, "watch cluster.yaml --sim w.json --once " + options).err, mistake));
  }
}

TEST_F(WatchTest, ASecondWatchOfTheSameClusterIsRefused) {
  make_repository();
  std::optional<Result<WatchLock>> first = WatchLock::take(watch_lock_file({.file = "w.json"}, "ha", {}), "ha");
  const std::string refused = expect(1, "watch dev/cluster.yaml --sim w.json --once").err;
  EXPECT_TRUE(contains(refused, fmt::format("already watches the cluster ha: process {} of ", process_number())));
  first.reset();
  EXPECT_EQ(told(), "") << "whoever held it has ended";
}

/// tbx is killed before a message leaves, or after, before that is noted.
TEST_F(WatchTest, WatchLosesNoNotificationIfKilledBeforeOrAfterDelivery) {
  struct Killed {};
  make_repository();
  EXPECT_EQ(told(), "");
  WatchArguments arguments{.spec = "pc/cluster.yaml"};
  arguments.sim = {.file = "w.json", .systems = {all_systems.begin(), all_systems.end()}};
  std::istringstream in;
  std::ostringstream out;
  const Streams streams{.in = in, .out = out, .err = out};
  std::multiset<std::string> ids;
  for (int look = 0; look < 40; ++look) {
    if (look % 20 == 0) expect(0, "world w.json set ha-worker-01 cpus=4");
    if (look % 20 == 10) expect(0, "apply pc/cluster.yaml --sim w.json --yes");
    expect(0, "world w.json wait 5m");
    try {
      Watcher(arguments, streams, [&](const Message& message) -> Status {
        if (look % 2 == 0) throw Killed();
        ids.insert(message.id);
        if (ids.count(message.id) == 1) throw Killed();
        return {};
      }).step();
    } catch (const Killed&) {
      continue;
    }
  }
  const std::set<std::string> each(ids.begin(), ids.end());
  EXPECT_EQ(each.size(), 4U) << "two findings, each with its end";
}

/// The program itself is killed at any moment: while it looks, while it tells, while it writes down what it told.
TEST_F(WatchTest, WatchLosesNoNotificationIfKilledAtRandomMoments) {
  constexpr int looks = 80;
  make_repository();
  const std::string watch = built_program() + " watch pc/cluster.yaml --sim w.json --once >>told.txt";
  const auto began = std::chrono::steady_clock::now();
  ASSERT_EQ(std::system(watch.c_str()), 0);
  const std::chrono::duration<double> whole = std::chrono::steady_clock::now() - began;
  std::mt19937 chance(29);
  int kills = 0;
  for (int look = 0; look < looks; ++look) {
    if (look % 20 == 0) expect(0, "world w.json set ha-worker-01 cpus=4");
    if (look % 20 == 10) expect(0, "apply pc/cluster.yaml --sim w.json --yes");
    expect(0, "world w.json wait 5m");
    const double seconds = look % 2 == 0 ? whole.count() * static_cast<double>(chance() % 100) / 100 + 0.001 : 60;
    kills += std::system(fmt::format("timeout --signal=KILL {:.3f} {}", seconds, watch).c_str()) != 0 ? 1 : 0;
  }
  std::multiset<std::string> told;  // with its time, by which two messages of one text are told apart
  std::istringstream lines(read("told.txt"));
  for (std::string line; std::getline(lines, line);) {
    if (contains(line, "UTC  ")) told.insert(line);
  }
  const std::set<std::string> each(told.begin(), told.end());
  std::cout << fmt::format("killed {} times: {} messages, {} of them told again under the same name\n", kills,
                           each.size(), told.size() - each.size());
  EXPECT_EQ(each.size(), 8U) << "four findings, each with its end";
  EXPECT_GT(kills, looks / 10);
}

}  // namespace
}  // namespace tbx::test
