// Tests the estimates of a plan's duration, and that the examples are quick.
#include <gtest/gtest.h>

#include "engine/plan/schedule.h"
#include "specs/load/load.h"
#include "specs/secrets/mask.h"
#include "tests/support/places.h"
#include "tests/support/worlds/converged_world.h"
#include "tests/support/worlds/small_plans.h"

namespace tbx {
namespace {

using test::plan_of;
using Seconds = std::vector<double>;

TEST(Estimates, TheEstimatedWaitForAHelmReleaseCountsFromTheFirstReadyNode) {
  // The pods start with the first Ready node, after 30 s; the pool and the last node only have to be there by the end.
  const Plan plan =
      plan_of({AwaitNode{"a"}, InstallRelease{"traefik"}, AwaitTalos{"b"}, AwaitNode{"b"}, AwaitRelease{"traefik"}},
              {{2, 3}, {0, 4}, {1, 4}, {3, 4}});
  EXPECT_EQ(estimated_seconds(plan), (Seconds{30, 10, 75, 30, 5}));
}

TEST(Estimates, AWaitRightAfterAHelmInstallGetsItsFullTimeEstimate) {
  const Plan plan = plan_of({InstallRelease{"traefik"}, AwaitRelease{"traefik"}}, {{0, 1}});
  EXPECT_EQ(estimated_seconds(plan), (Seconds{10, 60}));
}

ClusterSpec example(const std::string& name) {
  const LoadedSpec loaded = load_cluster_file(test::source_root() + "/examples/" + name + "/cluster.yaml");
  EXPECT_TRUE(loaded.spec) << format_problems(loaded.problems, loaded.sources);
  return masked(*loaded.spec, nullptr);
}

/// An empty host that has every image which `tbx fetch` downloads.
Observed host_with_images(const ClusterSpec& spec) {
  Observed found = test::empty_host();
  for (const Action& action : make_fetch_plan(spec, found).actions) {
    const auto* images = std::get_if<FetchImages>(&action.op);
    found.host.images.push_back(images == nullptr ? target_of(action.op) : images->image_cache);
  }
  std::ranges::sort(found.host.images);
  return found;
}

void expect_short(const Plan& plan, double most_seconds) {
  const double bound = makespan_lower_bound(plan);
  EXPECT_LT(bound, most_seconds) << plan.cluster;
  EXPECT_LT(simulated_makespan(plan), 1.01 * bound) << plan.cluster;
}

TEST(Estimates, ExamplePlansAreShortAndScheduledNearTheLowerBound) {
  for (const char* name : {"sandbox", "ha"}) {
    const ClusterSpec spec = example(name);
    expect_short(make_plan(spec, test::empty_host()), 280);
    expect_short(make_plan(spec, host_with_images(spec)), 180);
  }
}

TEST(Estimates, APlanEstimatesItsDownloadSizeWithAndWithoutFetchedImages) {
  const ClusterSpec spec = example("sandbox");
  EXPECT_NEAR(megabytes_to_come(make_plan(spec, test::empty_host())), 1750, 100);
  EXPECT_EQ(megabytes_to_come(make_plan(spec, host_with_images(spec))), 0);
}

}  // namespace
}  // namespace tbx
