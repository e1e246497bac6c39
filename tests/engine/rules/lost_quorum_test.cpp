// Tests the message about an etcd without a quorum: which members are left, and how to recover.
#include "engine/rules/lost_quorum.h"

#include <gtest/gtest.h>

#include "tests/support/command_line.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

using test::contains;

std::string told(const Observed& found) {
  const ClusterSpec wanted = test::small_cluster(3, 0);
  const Ownership ours(wanted, found);
  return lost_quorum_text({wanted, found, ours, Purpose::converge, found.etcd});
}

Observed without_quorum() {
  Observed found = test::converged_world(test::small_cluster(3, 0));
  test::lose_quorum(found);
  return found;
}

TEST(LostQuorum, TheLostQuorumMessageNamesControlPlanesThatAreGoneOrOff) {
  Observed found = without_quorum();
  test::lose_machine(found, "demo-cp-01", true);
  test::switch_off(found, "demo-cp-02");
  const std::string text = told(found);
  EXPECT_TRUE(contains(
      text, "1 of 3 known control planes runs, and electing a leader needs 2; gone: demo-cp-01; off: demo-cp-02"))
      << text;
}

TEST(LostQuorum, TheLostQuorumAdviceNamesAControlPlaneThatStillHasEtcdData) {
  Observed found = without_quorum();
  EXPECT_TRUE(contains(told(found), "the newest etcd data is on demo-cp-01"));
  found.talos["demo-cp-01"].etcd_data = Presence::absent;
  EXPECT_TRUE(contains(told(found), "the newest etcd data is on demo-cp-02"));
  found.talos["demo-cp-02"].presence = Presence::unknown;
  EXPECT_TRUE(contains(told(found), "the newest etcd data is on demo-cp-03"));
  found.talos.erase("demo-cp-03");
  EXPECT_FALSE(contains(told(found), "the newest etcd data"));
}

}  // namespace
}  // namespace tbx
