// Tests the mode that simulates only Hyper-V: the world has the VMs, and knows nothing of the real Talos in them.
#include <gtest/gtest.h>

#include "tests/support/fakes/noted_waits.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx::sim {
namespace {

TEST(ASimulatedHost, ASimulatedVmWaitsUntilTheRealTalosAnswers) {
  int looks = 0;
  const WhereTalosAnswers at_the_tenth_look = [&](const std::vector<std::string>& addresses, const std::stop_token&) {
    return ++looks < 10 ? std::set<std::string>() : std::set<std::string>(addresses.begin(), addresses.end());
  };
  const test::TemporaryFolder folder;
  Simulation simulation(WorldFile::in_memory(), {.credentials = std::make_unique<CredentialFolder>(folder / "_out"),
                                                 .systems = {System::hyperv},
                                                 .faults = {},
                                                 .pace = 100,
                                                 .where_talos_answers = at_the_tenth_look});
  ASSERT_TRUE(simulation.credentials().generate_secrets());
  SimProvider host(simulation, System::hyperv);
  const ClusterSpec spec = test::small_cluster(1, 0);
  Observed found;
  std::vector<std::string> told;
  const ApplyContext context{spec, found, test::note_waits_in(told)};
  Mark mark;
  mark.cluster = "demo";
  mark.node = "demo-cp-01";
  ASSERT_TRUE(host.apply(DownloadImage{"v1.13.0-amd64"}, context, {}));
  ASSERT_TRUE(host.apply(CreateDisk{mark.node, 20, mark}, context, {}));
  ASSERT_TRUE(host.apply(CreateMachine{mark.node, 2, 4096, "Default Switch", "v1.13.0-amd64", mark}, context, {}));
  host.observe(spec, {}, found, {});
  ASSERT_TRUE(host.apply(StartMachine{mark.node, found.host.machines.front().id}, context, {}));

  const Status waited = host.apply(AwaitAddress{mark.node}, context, {});
  ASSERT_TRUE(waited) << waited.error().message;
  EXPECT_EQ(told.back(), "Talos does not answer yet");
  EXPECT_EQ(looks, 10);
}

}  // namespace
}  // namespace tbx::sim
