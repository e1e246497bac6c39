// Moving the nodes of a living cluster to another switch: what happens when the host does not reach them there.
#include <gtest/gtest.h>

#include "providers/hyperv/hyperv_provider.h"
#include "providers/hyperv/mark_text.h"
#include "tests/support/command_line.h"
#include "tests/support/fakes/answering_host.h"

namespace tbx {
namespace {

using nlohmann::json;

struct ConnectingNodes : testing::Test {
  ConnectingNodes() {
    spec.name = "lab";
    spec.deadline_seconds["connect-nodes"] = 0;
    Mark mark;
    mark.cluster = "lab";
    mark.cluster_id = "c1";
    mark.node = "n";
    mark.mac = "02:00:00:00:00:0a";
    mark.own_mac = "02:00:00:00:00:0b";
    mark.node_address = "10.77.5.11";
    host.answers["observe"] = {{"vmms", "Running"},
                               {"machines",
                                {{{"name", "n"},
                                  {"id", "vm-1"},
                                  {"state", 2},
                                  {"mac", "02000000000A"},
                                  {"mark", mark_text(mark)},
                                  {"isOwnCardOutside", true},
                                  {"addresses", {"172.28.16.9"}}}}}};
    provider.observe(spec, {}, found, {});
    host.asked.clear();
  }

  /// Moves the nodes. Returns where each request connected the cards, followed by the error, if any.
  std::vector<std::string> connect(bool is_own) {
    const Status status = provider.apply(ConnectNodes{"lab", "tbx-lab", is_own}, {spec, found, [](const auto&) {}}, {});
    std::vector<std::string> done;
    for (const auto& asked : host.asked) done.push_back(asked.arguments.at("isOwn") == true ? "own" : "back");
    if (!status) done.push_back(status.error().message);
    return done;
  }

  test::AnsweringHost host;
  std::set<std::string> where_talos_answers{"172.28.16.9"};
  HypervProvider provider{host, host, host.files, "_out/lab", [this](const auto&...) { return where_talos_answers; }};
  ClusterSpec spec;
  Observed found;
};

using Done = std::vector<std::string>;

TEST_F(ConnectingNodes, ASwitchMoveSucceedsIfTheHostStillReachesEachNode) {
  where_talos_answers.insert("10.77.5.11");
  EXPECT_EQ(connect(true), Done{"own"});
}

TEST_F(ConnectingNodes, ASwitchMoveIsRolledBackIfANodeBecomesUnreachable) {
  EXPECT_EQ(connect(true), (Done{"own", "back",
                                 "this computer did not reach n at 10.77.5.11 on the switch tbx-lab, so all nodes are "
                                 "back on the switch Default Switch"}));
}

TEST_F(ConnectingNodes, TheErrorOfAFailedSwitchMoveIsFlaggedAsRolledBack) {
  const Status status = provider.apply(ConnectNodes{"lab", "tbx-lab", true}, {spec, found, [](const auto&) {}}, {});
  ASSERT_FALSE(status);
  EXPECT_TRUE(status.error().was_rolled_back);
}

TEST_F(ConnectingNodes, ASwitchMoveIgnoresNodesThatWereAlreadyUnreachable) {
  where_talos_answers.clear();
  EXPECT_EQ(connect(true), Done{"own"});
}

TEST_F(ConnectingNodes, MovingBackToTheDefaultSwitchDoesNotProbeTheNodes) { EXPECT_EQ(connect(false), Done{"back"}); }

}  // namespace
}  // namespace tbx
