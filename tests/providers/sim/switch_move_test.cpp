// A running cluster moves to its own switch and back, as its owner changes the file.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <algorithm>
#include <set>

#include "tests/support/lab/sim_lab.h"
#include "tests/support/property.h"
#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/any_world.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Steps = std::vector<std::string>;

ClusterSpec lab_with(bool has_own_switch, int control_planes = 1, int workers = 1, const char* network = "cilium, ") {
  return spec_of(load_keys(
      "network: {nodeSubnet: 10.77.5.0/24, ownSwitch: " + std::string(has_own_switch ? "true" : "false") +
      "}\ncontrolPlane: {count: " + std::to_string(control_planes) + "}\nworkers: {count: " + std::to_string(workers) +
      "}\naddons: [" + network + "metallb, traefik, monitoring]\nroutes: {grafana.lab.local: grafana}"));
}

std::set<std::string> members_of(const SimLab& lab) {
  std::set<std::string> ids;
  for (const auto& [id, member] : lab.state().clusters.at("lab").members) ids.insert(id);
  return ids;
}

/// Returns the addresses in the kubeconfig, the talosconfig, MetalLB's pool and the hosts file.
Steps ways_to(SimLab& lab) {
  const Observed found = lab.look();
  return {found.credentials.kubeconfig_server, found.credentials.talosconfig_endpoints.front(),
          found.kubernetes.address_pool, found.access.hosts.front().address};
}

TEST(SwitchMove, ARunningClusterMovesToItsOwnSwitchAndBack) {
  SimLab lab(lab_with(false));
  ASSERT_EQ(lab.converge().exit_code, ExitCode::done);
  const std::set<std::string> members = members_of(lab);

  lab.spec = lab_with(true);
  const Plan over = lab.plan();
  EXPECT_EQ(startable_in(over),
            (Steps{"create-switch/lab", "set-host-address/lab", "add-network-card/lab-cp-01",
                   "add-network-card/lab-worker-01", "connect-nodes/lab", "await-api/lab", "apply-config/lab-cp-01",
                   "apply-config/lab-worker-01", "write-talosconfig/lab", "write-kubeconfig/lab",
                   "apply-address-pool/metallb", "write-hosts/lab", "await-route/grafana.lab.local"}));
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  const Steps there{"https://10.77.5.2:6443", "10.77.5.11", "10.77.5.235-10.77.5.254", "10.77.5.235"};
  EXPECT_EQ(ways_to(lab), there);
  lab.world("readdress");
  EXPECT_TRUE(lab.plan().converged()) << "the Default Switch may move now";

  lab.spec = lab_with(false);
  EXPECT_TRUE(waits_for(lab.plan(), "delete-switch/lab", "connect-nodes/lab"));
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  for (const std::string& way : ways_to(lab)) {
    EXPECT_TRUE(way.find("172.") != std::string::npos) << way << " is an address of the Default Switch";
  }
  EXPECT_TRUE(lab.state().host.own_switches.empty());
  EXPECT_TRUE(lab.plan().converged());

  lab.spec = lab_with(true);
  EXPECT_FALSE(can_start(lab.plan(), "add-network-card/lab-cp-01")) << "the second card has stayed";
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  EXPECT_EQ(ways_to(lab), there);
  EXPECT_EQ(members_of(lab), members);
  EXPECT_TRUE(lab.checkers.violations().empty());
}

TEST(SwitchMove, MovingAClusterToItsOwnSwitchIsRefusedWhileItIsUnsafe) {
  const struct {
    const char* what;
    const char* network;
    const char* verb;  ///< the verb of `tbx world`
    const char* rule;
    const char* then = "";  ///< the first step that can start, if any
  } rows[] = {
      {.what = "Flannel does not follow", .network = "", .verb = "clock", .rule = "no-change-yet"},
      {.what = "only an administrator gives the host its address",
       .network = "cilium, ",
       .verb = "administrator off",
       .rule = "needs-administrator"},
      {.what = "a node has to start first",
       .network = "cilium, ",
       .verb = "power-off lab-worker-01",
       .rule = "unfinished-change",
       .then = "start-machine/lab-worker-01"},
  };
  for (const auto& row : rows) {
    SCOPED_TRACE(row.what);
    SimLab lab(lab_with(false, 1, 1, row.network));
    ASSERT_EQ(lab.converge().exit_code, ExitCode::done);
    if (row.verb != std::string("clock")) lab.world(row.verb);
    lab.spec = lab_with(true, 1, 1, row.network);
    const Plan plan = lab.plan();
    EXPECT_TRUE(refuses(plan, std::string("connect-nodes/lab ") + row.rule));
    const Steps steps = startable_in(plan);
    EXPECT_EQ(steps.empty() ? "" : steps.front(), row.then);
  }
}

TEST(SwitchMove, ASingleNodeMovesToItsOwnSwitchWithoutCilium) {
  SimLab lab(lab_with(false, 1, 0, ""));
  ASSERT_EQ(lab.converge().exit_code, ExitCode::done);
  lab.spec = lab_with(true, 1, 0, "");
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  EXPECT_FALSE(lab.state().host.own_switches.empty());
}

TEST(SwitchMove, AnInterruptedSwitchMoveIsFinishedBeforeAnyOtherStep) {
  SimLab lab(lab_with(false, 3));
  ASSERT_EQ(lab.converge().exit_code, ExitCode::done);
  lab.spec = lab_with(true, 3, 2);
  for (const Action& action : lab.plan().actions) {
    if (std::holds_alternative<ConnectNodes>(action.op)) {
      ASSERT_TRUE(lab.simulation.leave_half(action.op, {lab.spec, lab.simulation.credentials()}));
      break;
    }
    ASSERT_TRUE(lab.apply(action.op)) << id_of(action);
  }
  EXPECT_EQ(startable_in(lab.plan()), (Steps{"connect-nodes/lab", "await-api/lab"})) << "the new worker comes later";
  lab.spec = lab_with(false, 3, 2);
  EXPECT_EQ(startable_in(lab.plan()), (Steps{"connect-nodes/lab", "await-api/lab"}))
      << "whoever changes his mind goes back";
  lab.spec = lab_with(true, 3, 2);
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  EXPECT_TRUE(lab.plan().converged());
  EXPECT_TRUE(lab.checkers.violations().empty());
}

sim::Faults any_faults() {
  const auto rate = [] { return one_in(2) ? 0 : pick(1, 20) / 100.0; };
  return {.fails_before = rate(),
          .fails_after = rate(),
          .observe_fails = rate(),
          .machine_dies = rate(),
          .tbx_dies = rate() / 4};
}

/// Applies once with random faults. The run may succeed, fail or be killed.
void try_for(SimLab& lab) {
  lab.simulation.set_faults(any_faults());
  try {
    lab.converge();
  } catch (const sim::TbxKilled&) {
    // The next apply goes on.
  }
  lab.simulation.stop_faults();
}

TBX_PROPERTY(SwitchMove, RandomSwitchMovesKeepEtcdMembersAndEndOnTheConfiguredSwitch, 150, ()) {
  const int control_planes = one_in(2) ? 3 : 1;
  bool has_own_switch = one_in(2);
  SimLab lab(lab_with(has_own_switch, control_planes, 1), {.seed = static_cast<std::uint64_t>(pick(1, 1'000'000))});
  RC_ASSERT(lab.converge().exit_code == ExitCode::done);
  const std::set<std::string> members = members_of(lab);
  int workers = 1;
  for (int edits = pick(1, 4); edits > 0; --edits) {
    has_own_switch = one_in(4) ? has_own_switch : !has_own_switch;
    workers = pick(0, 2);
    lab.spec = lab_with(has_own_switch, control_planes, workers);
    try_for(lab);
    if (one_in(3)) lab.world("readdress");
  }
  const ConvergeResult result = lab.converge();
  RC_LOG() << (result.errors.empty() ? "" : result.errors.front().id + ": " + result.errors.front().error.message)
           << (result.refused.empty() ? "" : result.refused.front().reason) << "\n";
  RC_ASSERT(result.exit_code == ExitCode::done);
  RC_ASSERT(lab.plan().converged());
  RC_ASSERT(members_of(lab) == members);
  RC_ASSERT(lab.state().host.own_switches.empty() == !has_own_switch);
  for (const sim::Violation& violation : lab.checkers.violations()) RC_LOG() << violation.what << "\n";
  RC_ASSERT(lab.checkers.violations().empty());
}

}  // namespace
}  // namespace tbx::test
