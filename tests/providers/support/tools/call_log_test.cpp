// The log of calls that people attach to a bug report.
#include "providers/support/tools/call_log.h"

#include <gtest/gtest.h>

#include "providers/support/tools/local_tools.h"
#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"

namespace tbx::test {
namespace {

class CallLog : public CommandTest {
 protected:
  ~CallLog() override { EXPECT_TRUE(log_calls_to({})); }

  /// What the log says of a shell's script.
  static std::string logged(const std::string& script) {
    const EnvironmentVariable shell("TBX_SHELL", "/bin/sh");
    EXPECT_TRUE(log_calls_to("calls.log"));
    LocalTools().run({.tool = "shell", .arguments = {"-c", script}, .deadline_seconds = 0.3});
    const std::string text = read("calls.log");
    return text.substr(text.rfind(" s  ") + 4);
  }
};

TEST_F(CallLog, HasALineForEachCallWithItsEnd) {
  EXPECT_EQ(logged("echo hello"), "shell -c 'echo hello': exit code 0, 6 bytes on stdout, 0 on stderr\n");
  EXPECT_EQ(logged("echo no such node >&2; exit 3"),
            "shell -c 'echo no such node >&2; exit 3': exit code 3, 0 bytes on stdout, 13 on stderr\n");
  EXPECT_EQ(logged("sleep 5"), "shell -c 'sleep 5': shell -c 'sleep 5' took longer than 0.3 s\n");
}

TEST_F(CallLog, HoldsNoSecret) {
  const std::string key = "LS0tLS1CRUdJTiBFRDI1NTE5IFBSSVZBVEUgS0VZLS0tLS0KTUM0Q0FRQXdCUVlESzJWd0JDSUVJUA==";
  EXPECT_EQ(logged("echo " + key).find("LS0tLS1"), std::string::npos);
  EXPECT_EQ(
      logged("echo https://ghp_0123@example.org/charts user:pw@x"),
      "shell -c 'echo https://(secret)@example.org/charts user:pw@x': exit code 0, 46 bytes on stdout, 0 on stderr\n");
  write("said.txt", "password hunter2 is too short\n");
  EXPECT_EQ(logged("cat said.txt >&2; exit 1"),
            "shell -c 'cat said.txt >&2; exit 1': exit code 1, 0 bytes on stdout, 30 on stderr\n");
}

TEST_F(CallLog, IsAskedForByAnOptionOrAVariable) {
  write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n");
  expect(0, "plan cluster.yaml --sim world.json --log by_option.log");
  EXPECT_TRUE(contains(read("by_option.log"), "begins"));
  const EnvironmentVariable named("TBX_LOG", "by_variable.log");
  expect(0, "plan cluster.yaml --sim world.json");
  EXPECT_TRUE(exists("world.json.out/by_variable.log")) << "that of real clusters is left alone";
  expect(4, "plan cluster.yaml --sim world.json --sim-systems access");
  EXPECT_TRUE(exists("by_variable.log")) << "real tools were asked";
  EXPECT_TRUE(contains(expect(1, "plan cluster.yaml --sim world.json --log .").err, "the log can't be written"));
}

}  // namespace
}  // namespace tbx::test
