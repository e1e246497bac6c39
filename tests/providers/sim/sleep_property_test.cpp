// Stops and starts a cluster with faults, kills and people who meddle: etcd keeps its data, and the last start
// succeeds.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <algorithm>
#include <set>

#include "tests/support/lab/sim_lab.h"
#include "tests/support/property.h"
#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/any_world.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx::test {
namespace {

std::set<std::string> members_of(const SimLab& lab) {
  std::set<std::string> ids;
  for (const auto& [id, member] : lab.state().clusters.at("demo").members) ids.insert(id);
  return ids;
}

bool any_runs(const SimLab& lab) {
  return std::ranges::any_of(lab.state().machines,
                             [](const auto& each) { return each.second.power == Power::running; });
}

std::set<std::string> machines_of(const SimLab& lab) {
  std::set<std::string> names;
  for (const auto& [id, machine] : lab.state().machines) names.insert(machine.name);
  return names;
}

sim::Faults any_faults() {
  const auto rate = [] { return one_in(2) ? 0 : pick(1, 20) / 100.0; };
  return {.fails_before = rate(),
          .fails_after = rate(),
          .observe_fails = rate(),
          .machine_dies = rate(),
          .tbx_dies = rate() / 4};
}

std::string_view command_for(Purpose purpose) {
  return purpose == Purpose::sleep ? "stop" : purpose == Purpose::wake ? "start" : "apply";
}

/// Runs once with random faults. Whether the run succeeds, fails or is killed, no VM may disappear.
void try_for(SimLab& lab, Purpose purpose) {
  const std::set<std::string> before = machines_of(lab);
  lab.simulation.set_faults(any_faults());
  try {
    lab.converge(purpose);
    RC_LOG() << fmt::format("{} ended\n", command_for(purpose));
  } catch (const sim::TbxKilled&) {
    RC_LOG() << fmt::format("{} was killed\n", command_for(purpose));
  }
  lab.simulation.stop_faults();
  const std::set<std::string> after = machines_of(lab);
  RC_ASSERT(std::ranges::includes(after, before));  // a start may recreate a VM that somebody deleted
}

void meddle(SimLab& lab) {
  const auto& machines = lab.state().machines;
  const std::string node = std::next(machines.begin(), pick(0, static_cast<int>(machines.size()) - 1))->second.name;
  const std::vector<std::string> verbs{"power-on " + node, "power-off " + node, "delete-machine " + node, "readdress",
                                       ""};
  const std::string& verb = verbs[static_cast<std::size_t>(pick(1, static_cast<int>(verbs.size())) - 1)];
  if (!verb.empty()) lab.world(verb);
  const int seconds = pick(0, 600);
  RC_LOG() << fmt::format("somebody: {}; {} s pass\n", verb, seconds);
  lab.go_on(seconds);
}

void expect_done(SimLab& lab, Purpose purpose) {
  const ConvergeResult result = lab.converge(purpose);
  RC_LOG() << fmt::format("{} after {} s\n", command_for(purpose), lab.state().clock.now_seconds);
  const std::string why = !result.errors.empty()    ? result.errors.front().id + result.errors.front().error.message
                          : !result.refused.empty() ? result.refused.front().reason
                                                    : "";
  RC_ASSERT(why == "");
  RC_ASSERT(result.exit_code == ExitCode::done);
}

TBX_PROPERTY(Sleep, RandomStopsAndStartsKeepEtcdMembersAndEndInAWorkingCluster, 300, ()) {
  SimLab lab(small_cluster(one_in(2) ? 3 : 1, pick(0, 2), "cilium"),
             {.seed = static_cast<std::uint64_t>(pick(1, 1'000'000))});
  expect_done(lab, Purpose::converge);
  const std::set<std::string> members = members_of(lab);
  for (int nights = pick(1, 4); nights > 0; --nights) {
    try_for(lab, one_in(2) ? Purpose::sleep : Purpose::wake);
    if (lab.state().machines.size() > 1) meddle(lab);
  }
  if (one_in(2)) {
    expect_done(lab, Purpose::sleep);
    RC_ASSERT(!any_runs(lab));
  }
  expect_done(lab, Purpose::wake);
  RC_ASSERT(members_of(lab) == members);
  expect_done(lab, Purpose::converge);  // replaces a node whose VM somebody deleted
  const Plan left = lab.plan();
  RC_LOG() << fmt::format("still to do: {}\n", fmt::join(startable_in(left), ", "));
  RC_ASSERT(left.converged());
  RC_ASSERT(
      std::ranges::all_of(lab.state().machines, [](const auto& each) { return each.second.power == Power::running; }));
  RC_ASSERT(machines_of(lab).size() == lab.spec.nodes.size());
  RC_ASSERT(lab.checkers.violations().empty());
}

TEST(Sleep, StopIsRefusedWhileANodeIsJoiningEtcd) {
  SimLab lab(small_cluster(3, 0, "cilium"));
  ASSERT_EQ(lab.converge().exit_code, ExitCode::done);
  ASSERT_TRUE(lab.simulation.file().commit([](sim::LiveWorld& live) {
    sim::change_member(live, "demo", live.world.clusters.at("demo").members.begin()->first).learner = true;
  }));
  const ConvergeResult result = lab.converge(Purpose::sleep);
  EXPECT_EQ(result.exit_code, ExitCode::refused);
  ASSERT_FALSE(result.refused.empty());
  EXPECT_EQ(result.refused.front().rule, "unfinished-change");
  EXPECT_TRUE(any_runs(lab));
}

}  // namespace
}  // namespace tbx::test
