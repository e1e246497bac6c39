// Without internet, as on a laptop in a train, no time server answers. Talos then starts neither etcd nor the kubelet,
// unless its config limits the wait for the clock.
#include <gtest/gtest.h>

#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx::test {
namespace {

const std::vector<std::string> nodes{"demo-cp-01", "demo-worker-01"};

void restart_all(SimLab& lab) {
  for (const std::string& node : nodes) {
    lab.world("power-off " + node);
    lab.world("power-on " + node);
  }
  lab.go_on(600);
}

TEST(WithoutTimeServers, AClusterIsCreatedAndRebootsWithoutTimeServers) {
  SimLab lab(small_cluster(1, 1));
  lab.world("time-servers off");
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  restart_all(lab);
  EXPECT_EQ(kinds_of(lab.plan()), std::vector<std::string>{});
}

TEST(WithoutTimeServers, AnApplyUnblocksNodesWhoseOldConfigWaitsForATimeServer) {
  SimLab lab(small_cluster(1, 1));
  lab.converge();
  for (const std::string& node : nodes) {
    auto config = lab.look().talos.at(node).config;
    config.erase("machine.time.bootTimeout");
    ASSERT_TRUE(lab.apply(ApplyConfig{node, config}));
  }
  lab.world("time-servers off");
  restart_all(lab);
  EXPECT_EQ(lab.look().talos.at("demo-cp-01").unmet_conditions, std::vector<std::string>{"time: time is not synced"});
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  EXPECT_EQ(kinds_of(lab.plan()), std::vector<std::string>{});
}

}  // namespace
}  // namespace tbx::test
