// A number that the file accepts until a day is no news before that day is over.
#include <gtest/gtest.h>

#include "engine/watch/judge.h"
#include "specs/addons/accepted_fields.h"
#include "specs/base/time_text.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

TEST(AcceptedNumber, WatchReportsAnAcceptedReplicaCountAsDriftAfterItExpires) {
  const std::string field = "Deployment traefik/traefik spec.replicas";
  ClusterSpec file = test::small_cluster(1, 1, "cilium, metallb, traefik");
  file.accepted = {{"traefik", field, 1'000, 5'000, "2027-03-01", "its autoscaler"}};
  Observed found = test::converged_world(file);
  std::ranges::find(found.helm.releases, "traefik", &Release::name)->live_drift = {{field, "3", "1"}};

  WatchState state;
  std::vector<std::string> told;
  const std::int64_t begin = *time_from_text("2027-03-01T23:45:00Z");
  constexpr std::int64_t interval = 300;
  for (std::int64_t now = begin; now <= begin + 6 * interval; now += interval) {
    ClusterSpec wanted = file;
    leave_out_ended(day_text(now), wanted);  // as the loader does
    state =
        judge(state, {.wanted = wanted, .found = found, .version = "1", .arguments = "cluster.yaml"}, {now, interval})
            .state;
    for (const Message& message : state.undelivered) told.push_back(time_text(now) + " " + message.title);
    state.undelivered.clear();
  }
  EXPECT_EQ(told, std::vector<std::string>{"2027-03-02T00:05:00Z demo: traefik differs from what was applied"});
}

}  // namespace
}  // namespace tbx
