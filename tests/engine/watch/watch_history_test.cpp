// What the watch remembers of troubles that are over.
#include <gtest/gtest.h>

#include "engine/watch/watch_step.h"

namespace tbx {
namespace {

constexpr std::int64_t start = 1'800'000'000;
constexpr std::int64_t minute = 60;
constexpr std::int64_t day = std::int64_t{24} * 60 * minute;

TEST(WatchHistory, AReportedProblemEntersTheWatchHistoryWhenItIsResolved) {
  const WatchLook well{.cluster = "ha"};
  WatchLook bad = well;
  bad.troubles.push_back({.thing = "ha-worker-02", .text = "cpus 4, should be 2"});
  WatchState state;
  std::int64_t now = start;
  for (const WatchLook& look : {well, bad, well, well, bad, bad, bad, well, well}) {  // the first is chance
    state = watch_step(std::move(state), look, {.now_seconds = now += 5 * minute});
  }
  ASSERT_EQ(state.past.size(), 1U);
  EXPECT_EQ(state.past[0], (PastTrouble{"ha-worker-02", "cpus 4, should be 2", start + 25 * minute, now}));
}

TEST(WatchHistory, TheWatchHistoryDropsOldEntriesAndKeepsAtMostAHundred) {
  WatchState state;
  keep_as_past(state, {.thing = "old"}, start);
  for (int i = 0; i < 150; ++i) keep_as_past(state, {.thing = "w" + std::to_string(i)}, start + 31 * day);
  EXPECT_EQ(state.past.size(), 100U);
  EXPECT_EQ(state.past.front().thing, "w149");
  keep_as_past(state, {.thing = "new"}, start + 62 * day);
  EXPECT_EQ(state.past.size(), 1U);
}

}  // namespace
}  // namespace tbx
