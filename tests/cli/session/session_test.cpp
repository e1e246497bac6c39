// A long session, as in `tbx watch`: its file changes, and other sessions follow it in the same process.
#include "cli/session/session.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <sstream>

#include "providers/support/tools/call_log.h"
#include "specs/secrets/kept_secrets.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

struct LongSession : CommandTest {
  static void write_spec(const std::string& name, const std::string& keys) {
    write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: " + name + "}\nspec:\n  " + keys + "\n");
  }
  std::optional<Session> open(const std::string& log = "") {
    std::optional<Session> session = open_session(
        "cluster.yaml", {.file = "w.json", .systems = {all_systems.begin(), all_systems.end()}, .log = log}, "plan",
        streams);
    EXPECT_TRUE(session) << err.str();
    return session;
  }

  std::istringstream in;
  std::ostringstream out;
  std::ostringstream err;
  Streams streams{.in = in, .out = out, .err = err};
};

TEST_F(LongSession, ASessionReloadsAnEditedClusterFileOnlyIfItIsValid) {
  struct Row {
    std::string what;
    std::string name = "lab";
    std::string keys;
    bool is_taken = true;
    bool has_same_outside = true;
    std::size_t nodes;
  };
  write_spec("lab", "workers: {count: 1}");
  std::optional<Session> session = open();
  ASSERT_TRUE(session);
  for (const Row& row :
       {Row{.what = "edited", .keys = "workers: {count: 2}", .nodes = 3},
        Row{.what = "broken", .keys = "workers: {count: many}", .is_taken = false, .nodes = 3},
        Row{.what = "mended", .keys = "workers: {count: 3}", .nodes = 4},
        Row{.what = "another Talos", .keys = "talos: {version: v1.12.6}", .has_same_outside = false, .nodes = 1},
        Row{.what = "another cluster",
        .name = "other",
        .keys = "talos: {version: v1.12.6}",
        .has_same_outside = false,
        .nodes = 1}}) {
    const Outside* before = session->outside.get();
    write_spec(row.name, row.keys);
    const NewVersion version = read_again(*session, streams);
    EXPECT_EQ(version.is_taken, row.is_taken) << row.what << format_problems(version.problems, version.sources);
    EXPECT_EQ(version.problems.empty(), row.is_taken) << row.what;
    EXPECT_EQ(session->outside.get() == before, row.has_same_outside) << row.what;
    EXPECT_EQ(session->spec.nodes.size(), row.nodes) << row.what;
    EXPECT_EQ(session->spec.name, row.name) << row.what;
    EXPECT_EQ(look_at(*session, session->outside->providers(), streams).host.presence, Presence::present) << row.what;
  }
}

TEST_F(LongSession, SecretsAndLogsDoNotLeakFromOneSessionToTheNext) {
  const EnvironmentVariable token("TOKEN", "a-secret-of-the-first");
  const auto is_hidden = [] { return kept_secrets().texts.contains("a-secret-of-the-first"); };
  write_spec("first", "addons: [{name: app, chart: ./app, namespace: app, values: {plainName: !env TOKEN}}]");
  std::filesystem::create_directories("app");
  write("app/Chart.yaml", "apiVersion: v2\nname: app\nversion: 1.0.0\n");
  {
    const std::optional<Session> first = open("first.log");
    LoggedCall().ended("a call of the first", "done");
    EXPECT_TRUE(is_hidden());
  }
  EXPECT_FALSE(is_hidden());
  write_spec("second", "workers: {count: 1}");
  const std::optional<Session> second = open("second.log");
  LoggedCall().ended("a call of the second", "done");
  EXPECT_TRUE(log_calls_to({}));
  EXPECT_TRUE(contains(read("first.log"), "a call of the first"));
  EXPECT_EQ(read("first.log").find("a call of the second"), std::string::npos);
  EXPECT_TRUE(contains(read("second.log"), "a call of the second"));
}

}  // namespace
}  // namespace tbx::test
