// Tests how a run is reconstructed from its journal alone.
#include "engine/run/run_record.h"

#include <gtest/gtest.h>

#include "engine/run/event_json.h"
#include "tests/support/worlds/small_plans.h"

namespace tbx {
namespace {

/// m0 is done, m1 runs, m2 waits for m1; another round may follow.
struct RunRecordTest : testing::Test {
  RunRecordTest() {
    tell(RoundStarted{1, &plan}, 100);  // the runner is older than the run
    tell(ActionStarted{0, 1, 60}, 100);
    tell(ActionStarted{1, 1, 60}, 100);
    tell(ActionSucceeded{0, 5}, 105);
    tell(ActionWaiting{1, "its address"}, 107);
  }

  void tell(const Event& event, double at_seconds) { journal += event_json(event, plan, at_seconds) + "\n"; }
  RunRecord record() const { return run_record_from(journal).value(); }

  Plan plan = test::starts(3, {{1, 2}});
  std::string journal = journal_header({.cluster = "lab",
                                        .started_at = "2026-12-24T10:00:00Z",
                                        .command = "tbx apply lab.yaml",
                                        .process = 4711,
                                        .counted_in = "pc"}) +
                        "\n";
};

TEST_F(RunRecordTest, TheStateOfEachApplyStepIsReadFromTheJournal) {
  const RunRecord run = record();
  EXPECT_EQ(run.command, "tbx apply lab.yaml");
  ASSERT_EQ(run.size(), 3U);
  EXPECT_EQ(run.steps[0].state, StepState::done);
  EXPECT_EQ(run.steps[0].end, 5);
  EXPECT_EQ(run.steps[1].state, StepState::running);
  EXPECT_EQ(run.steps[1].note, "its address");
  EXPECT_EQ(run.steps[2].state, StepState::waiting);
  EXPECT_FALSE(run.end);
}

TEST_F(RunRecordTest, ARunRecordPredictsTheTimesOfRunningAndWaitingSteps) {
  RunRecord run = record();
  foresee(run, 500);
  EXPECT_EQ(run.steps[1].end, 500) << "late, so it should end at any moment";
  EXPECT_EQ(run.steps[2].start, 500);
  EXPECT_EQ(run.steps[2].end, 500 + run.steps[2].estimate_seconds);
}

TEST_F(RunRecordTest, ARunRecordKeepsOnlyTheStartedStepsOfEarlierApplyRounds) {
  tell(ActionFailed{1, {ErrorKind::timed_out, "no answer", ""}}, 160);
  tell(ActionSkipped{2, 1}, 160);
  tell(RoundFinished{1}, 160);
  EXPECT_TRUE(record().is_looking);
  tell(RoundStarted{2, &plan}, 170);
  const RunRecord run = record();
  EXPECT_EQ(run.steps.size(), 5U);
  EXPECT_EQ(run.steps[1].note, "no answer");
  EXPECT_EQ(run.count(StepState::waiting), 3U);
  EXPECT_GE(run.steps[2].start, 70);
}

TEST_F(RunRecordTest, TheExitCodeAndMessageOfAFinishedApplyAreReadFromTheJournal) {
  journal += run_finished_json(ExitCode::failed, "start-machine/m1: no answer", 160) + "\n";
  ASSERT_TRUE(record().end);
  EXPECT_EQ(record().end->exit_code, ExitCode::failed);
  EXPECT_EQ(record().end->text, "start-machine/m1: no answer");
}

TEST_F(RunRecordTest, DamagedAndUnknownJournalLinesAreSkipped) {
  journal +=
      "{\"at_s\":110,\"event\":\"of-a-later-tbx\",\"more\":[]}\nnot even JSON\n{\"at_s\":111,\"event\":\"action-succ";
  EXPECT_EQ(record().count(StepState::running), 1U);
  EXPECT_FALSE(run_record_from(""));
  EXPECT_FALSE(run_record_from(journal_header({"lab", "2026-12-24T10:00:00Z"}) + "\n")) << "nothing has begun";
}

}  // namespace
}  // namespace tbx
