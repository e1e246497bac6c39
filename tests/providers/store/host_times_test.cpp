// The times that earlier runs took on a host go into the next estimate.
#include "providers/store/host_times.h"

#include "tests/support/command_line.h"
#include "tests/support/worlds/small_plans.h"

namespace tbx::test {
namespace {

class HostTimesKept : public CommandTest {
 protected:
  static void remember(const Plan& plan, const std::vector<double>& seconds) {
    RememberedTimes times;
    for (ActionId id = 0; id < seconds.size(); ++id) times.on(ActionSucceeded{id, seconds[id]}, plan, 0);
    times.keep();
  }
};

TEST_F(HostTimesKept, PlanEstimatesUseTheLatestRecordedStepDurations) {
  const Plan plan = plan_of({AwaitApi{"lab"}, AwaitRelease{"traefik"}}, {{0, 1}});
  remember(plan, {70, 90});
  remember(plan, {80, 0});
  EXPECT_EQ(estimated_seconds(plan, read_host_times()), (std::vector<double>{80, 90})) << "the latest counts";
  const Plan other = plan_of({AwaitApi{"other"}, AwaitRelease{"metallb"}}, {{0, 1}});
  EXPECT_EQ(estimated_seconds(other, read_host_times()), (std::vector<double>{80, 60}));
}

TEST_F(HostTimesKept, DownloadingABootImageRecordsTheBandwidthForLaterEstimates) {
  remember(plan_of({DownloadImage{"v1.13.12-amd64.vhdx"}}, {}), {8});
  EXPECT_DOUBLE_EQ(read_host_times().line_mbit, 100);
  EXPECT_EQ(estimated_seconds(plan_of({AwaitApi{"lab"}}, {}), read_host_times()), std::vector<double>{32.5})
      << "20 s to start, and half of the 25 s that its images take at 50 Mbit/s";
}

TEST_F(HostTimesKept, ADamagedFileOfRecordedStepDurationsIsIgnored) {
  remember(plan_of({DownloadImage{"v1.13.12-amd64.vhdx"}}, {}), {8});
  write("own-data/tbx/times.json", R"({"line_mbit": "fast", "seconds": [1]})");
  EXPECT_DOUBLE_EQ(read_host_times().line_mbit, 50);
  write("own-data/tbx/times.json", "{");
  EXPECT_TRUE(read_host_times().seconds.empty());
}

}  // namespace
}  // namespace tbx::test
