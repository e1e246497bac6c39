// What an older tbx stored opens in this one: its world, its look, its plan, its credentials.
#include <filesystem>

#include "tests/support/command_line.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

class WhatTheFirstReleaseStored : public CommandTest {
 protected:
  void SetUp() override {
    const std::filesystem::path stored = std::filesystem::path(source_root()) / "tests/stored/first-release";
    for (const char* file : {"cluster.yaml", "snapshot.json", "plan.json"}) std::filesystem::copy(stored / file, file);
    std::filesystem::copy(stored / "world.json", "w.json");
    std::filesystem::create_directory("_out");
    std::filesystem::copy(stored / "out", "_out/lab");
  }
};

TEST_F(WhatTheFirstReleaseStored, IsTheSameCluster) {
  const std::string plan = expect(0, "plan cluster.yaml --sim w.json").out;
  EXPECT_TRUE(contains(plan, "\n  19 actions: "));
  EXPECT_EQ(plan, expect(0, "plan cluster.yaml --from snapshot.json").out);
}

TEST_F(WhatTheFirstReleaseStored, IsAPlanThatCanBeApplied) {
  expect(0, "apply plan.json --sim w.json --yes");
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
}

class WhatRelease7993ef17Stored : public CommandTest {
 protected:
  static void use(const std::string& folder) {
    std::filesystem::copy(std::filesystem::path(source_root()) / "tests/stored/7993ef17" / folder, ".",
                          std::filesystem::copy_options::recursive);
  }
};

TEST_F(WhatRelease7993ef17Stored, TheWorldAndTheSnapshotGiveTheSavedPlanToTheByte) {
  use("watched");
  expect(0, "plan cluster.yaml --sim world.json -o again.json");
  EXPECT_EQ(read("again.json"), read("plan.json"));
  EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim world.json --from snapshot.json").out, "\n  15 actions: "));
}

TEST_F(WhatRelease7993ef17Stored, DriftKnowsTheAppliedFileAndSinceWhenTheWatchSawTheTrouble) {
  use("watched");
  const std::string drift = expect(2, "drift cluster.yaml --sim world.json").out;
  EXPECT_TRUE(contains(drift, "lab: 1 field differs from what was applied last"));
  EXPECT_TRUE(contains(drift, "since 2027-01-01 00:08 UTC"));
  EXPECT_TRUE(contains(drift, "2 fields wait for the next apply"));
}

TEST_F(WhatRelease7993ef17Stored, TheSavedPlanAppliesAndTheWatchClosesItsOldTrouble) {
  use("watched");
  EXPECT_EQ(expect(0, "notify cluster.yaml --sim world.json").out, "localhost  webhook\n");
  expect(0, "notify cluster.yaml --sim world.json --remove localhost");
  expect(0, "apply plan.json --sim world.json --yes");
  std::string told;
  for (int check = 0; check < 3; ++check) {
    expect(0, "world world.json wait 5m");
    told += expect(0, "watch cluster.yaml --sim world.json --once").out;
  }
  EXPECT_TRUE(contains(told, "lab: all is well again"));
  EXPECT_TRUE(contains(told, "lab-worker-02: no longer needs your attention"));
}

TEST_F(WhatRelease7993ef17Stored, AnAdoptedAndStoppedClusterStartsAndCanBeGivenBack) {
  use("adopted");
  EXPECT_TRUE(contains(expect(0, "status old/cluster.yaml --sim world.json").out, "old is stopped: 3 VMs are off"));
  expect(0, "start old/cluster.yaml --sim world.json --yes");
  expect(0, "plan old/cluster.yaml --sim world.json --detailed-exitcode");
  expect(0, "adopt --undo old/cluster.yaml --sim world.json --yes");
}

}  // namespace
}  // namespace tbx::test
