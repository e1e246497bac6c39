// A cluster with its own switch keeps its addresses, whatever happens to the Default Switch.
#include <gtest/gtest.h>

#include "providers/sim/check/rehearsal_pool.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx {
namespace {

using test::SimLab;

ClusterSpec lab_with(int workers, bool has_own_switch = true) {
  const std::string own_switch = has_own_switch ? ", ownSwitch: true" : "";
  return test::spec_of(test::load_keys(
      "network: {nodeSubnet: 10.77.5.0/24" + own_switch + "}\n" + "workers: {count: " + std::to_string(workers) +
      "}\n" + "addons: [cilium, metallb, traefik, monitoring]\n" + "routes: {grafana.lab.local: grafana}"));
}

/// The addresses at which people and programs on the host reach the cluster.
struct Ways {
  std::string kubeconfig;
  std::vector<std::string> talosconfig;
  std::string pool;
  std::string dashboard;
  bool operator==(const Ways&) const = default;
};

Ways ways_to(SimLab& lab) {
  const Observed found = lab.look();
  return {found.credentials.kubeconfig_server, found.credentials.talosconfig_endpoints, found.kubernetes.address_pool,
          found.access.hosts.empty() ? "" : found.access.hosts.front().address};
}

TEST(OwnSwitch, AClusterOnItsOwnSwitchKeepsItsAddressesAcrossRebootsAndScaling) {
  SimLab lab(lab_with(1));
  ASSERT_EQ(lab.converge().exit_code, ExitCode::done);
  const Ways ways{"https://10.77.5.2:6443", {"10.77.5.11"}, "10.77.5.235-10.77.5.254", "10.77.5.235"};
  EXPECT_EQ(ways_to(lab), ways);

  const struct {
    const char* what;
    const char* verb;  ///< the verb of `tbx world`
    int workers;       ///< how many workers the file names from now on
    bool is_any_step_needed;
  } events[] = {
      {"the host restarts", "readdress", 1, false},
      {"the host restarts while a worker is added", "readdress", 2, true},
      {"a node is made anew", "delete-disk lab-worker-01", 2, true},
      {"the control plane was off", "power-off lab-cp-01", 2, true},
      {"a worker leaves", "readdress", 1, true},
  };
  for (const auto& event : events) {
    SCOPED_TRACE(event.what);
    lab.world(event.verb);
    lab.spec = lab_with(event.workers);
    EXPECT_EQ(!lab.plan().actions.empty(), event.is_any_step_needed);
    EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
    EXPECT_EQ(ways_to(lab), ways);
  }

  EXPECT_EQ(lab.converge(Purpose::sleep).exit_code, ExitCode::done);
  lab.world("readdress");
  EXPECT_EQ(lab.converge(Purpose::wake).exit_code, ExitCode::done);
  EXPECT_EQ(ways_to(lab), ways);
  EXPECT_TRUE(lab.plan().actions.empty());

  EXPECT_EQ(lab.converge(Purpose::destroy).exit_code, ExitCode::done);
  EXPECT_TRUE(lab.state().host.own_switches.empty());
}

TEST(OwnSwitch, WithoutAdminRightsOnlySettingTheHostIpIsRefusedAndItsCommandIsShown) {
  SimLab lab(lab_with(1));
  lab.world("administrator off");
  EXPECT_EQ(lab.converge().exit_code, ExitCode::refused);
  const Plan rest = lab.plan();
  EXPECT_TRUE(rest.actions.empty());
  ASSERT_EQ(rest.refused.size(), 1U);
  EXPECT_EQ(rest.refused.front().rule, "needs-administrator");
  EXPECT_TRUE(rest.refused.front().reason.ends_with(
      "New-NetIPAddress -InterfaceAlias 'vEthernet (tbx-lab)' -IPAddress 10.77.5.1 -PrefixLength 24"));
  EXPECT_TRUE(ways_to(lab).kubeconfig.starts_with("https://172.")) << "the address from DHCP, as without the key";

  lab.world("administrator on");
  EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
  lab.world("administrator off");
  lab.world("readdress");
  EXPECT_EQ(ways_to(lab).kubeconfig, "https://10.77.5.2:6443");
  EXPECT_TRUE(lab.plan().actions.empty());
  EXPECT_TRUE(lab.plan().refused.empty());
}

TEST(OwnSwitch, AClusterWithItsOwnSwitchConvergesDespiteFaults) {
  const sim::RehearsalInput input{
      .spec = lab_with(1),
      .start = {},
      .credentials = {},
      .faults = {.fails_before = 0.1, .fails_after = 0.1, .observe_fails = 0.1, .machine_dies = 0.1, .tbx_dies = 0.01}};
  for (const sim::RehearsedRun& record : sim::rehearse_all(input, 1, 12, [](const sim::RehearsedRun&) {})) {
    EXPECT_TRUE(record.converged) << "seed " << record.seed;
    EXPECT_EQ(record.violations, std::vector<sim::Violation>{}) << "seed " << record.seed;
  }
}

}  // namespace
}  // namespace tbx
