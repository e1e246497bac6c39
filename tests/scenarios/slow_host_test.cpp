// An ARM64 laptop, a slow line: every step takes many times as long as on the host that the estimates are of.
#include <gtest/gtest.h>

#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx::test {
namespace {

/// Of a small cluster from nothing.
ConvergeResult converge_slowly(double slowness, const ClusterSpec& spec = small_cluster(1, 1)) {
  SimLab lab(spec);
  lab.simulation.file().live().slowness = slowness;
  ConvergeResult result = lab.converge();
  for (const NamedError& each : result.errors) ADD_FAILURE() << each.id << ": " << each.error.message;
  return result;
}

TEST(ASlowHost, IsWaitedForWhenStepsTakeFiveTimesAsLong) {
  const ConvergeResult result = converge_slowly(5);
  EXPECT_EQ(result.exit_code, ExitCode::done);
  EXPECT_EQ(result.rounds, 1);
  EXPECT_EQ(result.retries, 0);
}

TEST(ASlowHost, IsWaitedForAsLongAsItGetsOn) {
  ClusterSpec spec = small_cluster(1, 1);
  spec.starts_from_iso = true;  // copies of the disk image would be given up after two minutes
  const ConvergeResult result = converge_slowly(12, spec);
  EXPECT_EQ(result.exit_code, ExitCode::done);
  EXPECT_EQ(result.rounds, 1);
}

}  // namespace
}  // namespace tbx::test
