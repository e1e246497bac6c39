// Tests etcd's quorum arithmetic: when a member may join, leave or pause, and the explanation.
#include "engine/rules/etcd_quorum.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

/// Builds an etcd from one letter per member: "+" is a healthy voter, "-" an unhealthy one, "l" a learner. The first
/// healthy voter leads. The nodes are named a, b, c …
EtcdState etcd_of(std::string_view members) {
  EtcdState etcd;
  etcd.presence = Presence::present;
  etcd.lists_agree = true;
  for (const char kind : members) {
    const std::string name(1, static_cast<char>('a' + etcd.members.size()));
    const bool leads = kind == '+' && !etcd.has_leader;
    etcd.members.push_back(
        {.id = "id-" + name, .node = name, .healthy = kind != '-', .learner = kind == 'l', .leader = leads});
    etcd.has_leader = etcd.has_leader || leads;
  }
  return etcd;
}

std::string text_of(const QuorumAnswer& answer) { return (answer.allows ? "yes, " : "no, ") + answer.why; }

TEST(EtcdQuorum, EtcdQuorumIsMoreThanHalfOfTheVotingMembers) {
  for (const auto& [voters, quorum, tolerated] :
       {std::tuple{1, 1, 0}, std::tuple{2, 2, 0}, std::tuple{3, 2, 1}, std::tuple{4, 3, 1}, std::tuple{5, 3, 2}}) {
    EXPECT_EQ(quorum_of(voters), quorum) << voters;
    EXPECT_EQ(tolerated_failures(voters), tolerated) << voters;
  }
  EXPECT_EQ(tolerated_failures(0), 0);
  EXPECT_EQ(arithmetic(3, 2), "3 -> 2 members, tolerates 0 failures");
  EXPECT_EQ(arithmetic(2, 3), "2 -> 3 members, tolerates 1 failure");
  EXPECT_EQ(arithmetic(0, 1), "0 -> 1 member, tolerates 0 failures");
}

TEST(EtcdQuorum, EtcdLearnersDoNotCountAsVotingMembers) {
  EXPECT_EQ(count_voters(etcd_of("++-l")), (VoterCount{.voters = 3, .healthy = 2, .learners = 1}));
}

TEST(EtcdQuorum, TheEtcdMemberListCountsAsIncompleteWithoutALeader) {
  EXPECT_TRUE(tells_of_all_members(etcd_of("++")));
  EXPECT_FALSE(tells_of_all_members(etcd_of("--")));
  EtcdState unread = etcd_of("++");
  unread.presence = Presence::unknown;
  EXPECT_FALSE(tells_of_all_members(unread));
}

TEST(EtcdQuorum, AnEtcdMemberMayJoinOnlyIfAllAreHealthyAndNoneIsALearner) {
  EXPECT_EQ(text_of(may_add(etcd_of("++"))),
            "yes, 2 -> 3 members, tolerates 1 failure: 2 of 2 members are healthy, none is a learner, and all have the "
            "same member list");
  EXPECT_EQ(text_of(may_add(etcd_of("++l"))), "no, another new member is still a learner: wait until it is promoted");
  EXPECT_EQ(
      text_of(may_add(etcd_of("++-"))),
      "no, only 2 of 3 etcd members are healthy, and a new member can join only when all are healthy; not healthy: c");
}

TEST(EtcdQuorum, EtcdMembershipChangesNeedALeaderAndAReadableConsistentMemberList) {
  EtcdState unread = etcd_of("+++");
  unread.presence = Presence::unknown;
  EtcdState divided = etcd_of("+++");
  divided.lists_agree = false;
  EtcdState nameless = etcd_of("---l");
  nameless.members[1].node = "";
  const std::string lost = "no, etcd has no leader: it has lost its quorum; not healthy: a, member id-b, c";
  for (const auto& [etcd, why] :
       {std::pair{unread, std::string("no, etcd's member list can't be read")},
        std::pair{divided, std::string("no, etcd's members do not agree yet on who is a member")},
        std::pair{nameless, lost}}) {
    EXPECT_EQ(text_of(may_add(etcd)), why);
    EXPECT_EQ(text_of(may_remove(etcd, "id-a")), why);
  }
}

TEST(EtcdQuorum, AnEtcdMemberMayLeaveOnlyIfTheRestKeepQuorum) {
  EXPECT_EQ(text_of(may_remove(etcd_of("+++"), "id-a")),
            "yes, 3 -> 2 members, tolerates 0 failures: 2 of the 2 members that stay are healthy, and 2 are needed");
  EXPECT_EQ(text_of(may_remove(etcd_of("++"), "b")),
            "yes, 2 -> 1 member, tolerates 0 failures: 1 of the 1 members that stay is healthy, and 1 is needed");
  EXPECT_EQ(text_of(may_remove(etcd_of("++-"), "id-a")),
            "no, 3 -> 2 members, tolerates 0 failures: only 1 of the 2 members that stay is "
            "healthy, and 2 are needed");
  EXPECT_TRUE(may_remove(etcd_of("++-"), "id-c").allows) << "the dead one may go";
  EXPECT_FALSE(may_remove(etcd_of("+"), "id-a").allows) << "the last one never";
  EXPECT_EQ(text_of(may_remove(etcd_of("+--"), "id-b")), "no, only 1 of 3 etcd members is healthy, and 2 are needed");
}

TEST(EtcdQuorum, RemovingAnEtcdLearnerOrAnUnlistedMemberIsAllowed) {
  EXPECT_EQ(text_of(may_remove(etcd_of("++l"), "id-c")), "yes, the member is a learner, which has no vote");
  EXPECT_EQ(text_of(may_remove(etcd_of("++"), "id-x")), "yes, the member is no longer on etcd's list");
  EtcdState nameless = etcd_of("++");
  nameless.members[1].node = "";
  EXPECT_EQ(text_of(may_remove(nameless, "")), "yes, the member is no longer on etcd's list");
}

TEST(EtcdQuorum, AnEtcdMemberMayRestartIfTheRestKeepQuorumOrItIsTheOnlyOne) {
  EXPECT_EQ(text_of(may_pause(etcd_of("+++"), "a")),
            "yes, without a, 2 of 3 etcd members would be healthy, and 2 are needed");
  EXPECT_EQ(text_of(may_pause(etcd_of("++-"), "a")),
            "no, without a, only 1 of 3 etcd members would be healthy, and "
            "2 are needed; not healthy: c");
  EXPECT_EQ(text_of(may_pause(etcd_of("++"), "a")),
            "no, without a, only 1 of 2 etcd members would be healthy, and "
            "2 are needed: etcd with two members needs both of them, so scale to 1 or 3 control planes first");
  EXPECT_EQ(text_of(may_pause(etcd_of("+"), "a")),
            "yes, a is the only member: etcd stops while a restarts, and keeps its data");
}

TEST(EtcdQuorum, NodesThatAreNotHealthyEtcdVotersMayRestart) {
  for (const char* node : {"c", "d", "x"}) {
    EXPECT_EQ(text_of(may_pause(etcd_of("++-l"), node)),
              std::string("yes, ") + node + " is not a healthy voting member of etcd, so etcd does not need it");
  }
  EtcdState unread;
  EXPECT_EQ(text_of(may_pause(unread, "a")), "no, etcd's member list can't be read");
}

}  // namespace
}  // namespace tbx
