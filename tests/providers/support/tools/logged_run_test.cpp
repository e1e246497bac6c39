// What the log of --log says about a run.
#include "providers/support/tools/logged_run.h"

#include <gtest/gtest.h>

#include "providers/support/tools/call_log.h"
#include "tests/support/command_line.h"
#include "tests/support/worlds/small_plans.h"

namespace tbx::test {
namespace {

class RunInTheLog : public CommandTest {
 protected:
  ~RunInTheLog() override { EXPECT_TRUE(log_calls_to({})); }

  /// Returns the log's line for an event of the action start-machine/m0, without its time.
  static std::string line_for(const Event& event) {
    EXPECT_TRUE(log_calls_to("run.log"));
    LoggedRun().on(event, starts(1), 0);
    const std::string text = read("run.log");
    return text.substr(text.find(' ', text.rfind('\n', text.size() - 2)) + 1);
  }
};

TEST_F(RunInTheLog, TheLogHasOneRedactedLinePerRetryFailureAndRefusal) {
  const Error error{
      .kind = ErrorKind::rejected, .message = "no answer from https://ghp_0123@example.org", .detail = {}};
  EXPECT_TRUE(
      line_for(ActionRetried{.action = 0, .error = error, .delay_seconds = 2})
          .starts_with("start-machine/m0 is tried again in 2.0 s: no answer from https://(secret)@example.org"));
  EXPECT_TRUE(line_for(ActionFailed{.action = 0, .error = error})
                  .starts_with("start-machine/m0 failed: no answer from https://(secret)@example.org"));
  EXPECT_TRUE(line_for(ActionRefused{.action = 0, .rule = "protected", .reason = "m0 is protected"})
                  .starts_with("start-machine/m0 is refused by the rule protected: m0 is protected"));
}

TEST_F(RunInTheLog, ApplyLogsItsRoundsAndTheStepsThatSafetyRulesRefused) {
  write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {workers: {count: 1}}\n");
  expect(0, "apply cluster.yaml --sim world.json --yes --log first.log");
  EXPECT_TRUE(contains(read("first.log"), " round 1 begins with "));
  EXPECT_TRUE(contains(read("first.log"), " round 1 ends"));

  write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {workers: {count: 0}}\n");
  expect(3, "apply cluster.yaml --sim world.json --yes --at-most in-place --log second.log");
  EXPECT_TRUE(contains(read("second.log"), " delete-machine/lab-worker-01 is refused by the rule at-most: "));
}

}  // namespace
}  // namespace tbx::test
