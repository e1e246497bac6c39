// Tests whether an etcd member may restart while no other member could lead, or while etcd has no leader.
#include "engine/rules/membership_rules.h"

#include <gtest/gtest.h>

#include "engine/rules/policy.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

constexpr const char* first = "demo-cp-01";

/// The rule that refuses to stop the first control plane; empty if none does.
std::string rule_on_stop(const Observed& found, const ClusterSpec& wanted) {
  const Verdict verdict = refuse(StopMachine{first, "vm-1"}, wanted, found, Purpose::converge);
  return verdict ? verdict->rule : "";
}

TEST(MembershipRules, ASingleControlPlaneMayStopWhileEtcdHasNoLeader) {
  const ClusterSpec wanted = test::small_cluster(1, 1);
  Observed found = test::converged_world(wanted);
  found.etcd.has_leader = false;
  EXPECT_EQ(rule_on_stop(found, wanted), "") << "a worker is no member that could bring a leader back";
}

TEST(MembershipRules, OneOfThreeControlPlanesMayNotStopWhileEtcdHasNoLeader) {
  const ClusterSpec wanted = test::small_cluster(3, 0);
  Observed found = test::converged_world(wanted);
  found.etcd.has_leader = false;
  EXPECT_EQ(rule_on_stop(found, wanted), "etcd-quorum");
}

TEST(MembershipRules, TheEtcdLeaderMayStopIfTheOnlyOtherMemberIsALearner) {
  const ClusterSpec wanted = test::small_cluster(3, 0);
  Observed found = test::converged_world(wanted);
  found.etcd.members.pop_back();
  EXPECT_EQ(rule_on_stop(found, wanted), "etcd-quorum");
  found.etcd.members.back().learner = true;
  EXPECT_EQ(rule_on_stop(found, wanted), "") << "a learner can't lead, and waits until its leader is back";
}

}  // namespace
}  // namespace tbx
