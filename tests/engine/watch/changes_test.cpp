// What becomes of an edited file or a merged commit, by the limits that were set on this computer.
#include "engine/watch/changes.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

constexpr std::int64_t start = 1'800'000'000;
constexpr int noon = 12 * 60;
constexpr int night = 23 * 60;

WaitingChanges commit(Impact impact) {
  return {.version = "1a2b",
          .title = "commit 1a2b",
          .things = {{"traefik", "version is 1, should be 2"}},
          .impact = impact};
}

struct Row {
  std::string name;
  Limits limits = {};
  WaitingChanges changes;
  int minute_of_day = noon;
  int minutes = 120;              ///< a step every 5 minutes; each apply fails
  std::vector<int> applied = {};  ///< after so many minutes
  std::vector<std::string> told = {};
};

const Limits nightly{.may = Impact::restart, .between = Hours{22 * 60, 6 * 60}};

const std::vector<Row> rows{
    {.name = "nothing is applied unasked", .changes = commit(Impact::none), .told = {"ha: commit 1a2b waits for you"}},
    {.name = "more than was allowed waits for a person",
     .limits = {.may = Impact::in_place},
     .changes = commit(Impact::restart),
     .told = {"ha: commit 1a2b waits for you"}},
    {.name = "data loss always waits",
     .limits = {.may = Impact::restart},
     .changes = commit(Impact::data_loss),
     .told = {"ha: commit 1a2b waits for you"}},
    {.name = "a failed one is tried after 15 minutes and an hour, then it waits",
     .limits = {.may = Impact::in_place},
     .changes = commit(Impact::in_place),
     .applied = {0, 15, 75},
     .told = {"ha: commit 1a2b could not be applied in 3 attempts, so tbx watch has stopped trying: run tbx apply "
              "yourself"}},
    {.name = "by day it waits for the night", .limits = nightly, .changes = commit(Impact::restart)},
    {.name = "at night it does not",
     .limits = nightly,
     .changes = commit(Impact::restart),
     .minute_of_day = night,
     .minutes = 10,
     .applied = {0}},
};

TEST(WatchedChanges, WatchAppliesChangesWithinItsLimitsAndReportsThemOnce) {
  for (const Row& row : rows) {
    WatchState state;
    state.cluster = "ha";
    std::vector<int> applied;
    for (int minute = 0; minute < row.minutes; minute += 5) {
      const LocalTime time{start + std::int64_t{minute} * 60, row.minute_of_day};
      if (next_step(state, row.changes, row.limits, time) != ChangeStep::apply) continue;
      note_attempt(state, time);
      applied.push_back(minute);
    }
    std::vector<std::string> told = {};
    for (const Message& message : state.undelivered) told.push_back(message.title);
    EXPECT_EQ(applied, row.applied) << row.name;
    EXPECT_EQ(told, row.told) << row.name;
  }
}

TEST(WatchedChanges, WatchReportsACommitAsAppliedOnlyIfItAppliedTheCommitItself) {
  WaitingChanges done = commit(Impact::none);
  done.things.clear();
  WatchState state;
  state.cluster = "ha";
  next_step(state, done, {}, {start, noon});
  EXPECT_TRUE(state.undelivered.empty()) << "a person applied it, and knows";
  note_attempt(state, {start, noon});
  next_step(state, done, {}, {start, noon});
  next_step(state, done, {}, {start, noon});
  ASSERT_EQ(state.undelivered.size(), 1U);
  EXPECT_EQ(state.undelivered.front().title, "ha: commit 1a2b is applied");
}

}  // namespace
}  // namespace tbx
