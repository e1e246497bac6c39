// The examples as their users meet them, with nothing simulated by tbx: from nothing to dashboards that answer, what
// happens to a cluster later, and that nothing is left in the end.
#include <filesystem>

#include "specs/embedded.h"
#include "tests/support/lab/lab.h"
#include "tests/real/support/whole_stack.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class WholeStackExample : public WholeStack {
 protected:
  static void use_example(const std::string& name) { use(std::string(embedded_example(name))); }

  void destroy() const {
    tbx(0, "destroy cluster.yaml --yes");
    EXPECT_TRUE(nlohmann::json::parse(read(host().state_file())).at("machines").empty());
    EXPECT_TRUE(!fs::exists(host().drive() / "vm" / "tbx") || fs::is_empty(host().drive() / "vm" / "tbx"));
    EXPECT_EQ(read("lab/hosts"), "127.0.0.1 localhost\n");
  }
};

TEST_F(WholeStackExample, SmallestGoesFromNothingToAnEmptyPlan) {
  use(R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: small}
spec:
  workers: {count: 1}
  addons: [cilium]
)");
  converge();
}

TEST_F(WholeStackExample, SandboxGoesFromNothingToDashboardsThatAnswerAndAwayAgain) {
  use_example("sandbox");
  converge();
  open_dashboards("talos.local", {"grafana", "prometheus", "hubble", "traefik"});
  destroy();
}

TEST_F(WholeStackExample, SandboxIsPutRightAfterTheHostRestartedAndAfterAVmWasDeleted) {
  use_example("sandbox");
  converge();
  host().control({"reboot-host"});
  tbx(2, "drift cluster.yaml");
  converge();
  open_dashboards("talos.local", {"grafana", "traefik"});
  host().control({"delete-machine", "talos-hypv-worker-01"});
  converge();
  open_dashboards("talos.local", {"grafana", "traefik"});
}

TEST_F(WholeStackExample, SandboxOnItsOwnSwitchAnswersWithoutTbxWhenTheHostHasRestarted) {
  serve_on_loopback("10.77.5.0/24");
  use(replaced(std::string(embedded_example("sandbox")), "\nspec:\n",
               "\nspec:\n  network: {nodeSubnet: 10.77.5.0/24, ownSwitch: true}\n"));
  converge();
  host().control({"reboot-host"});
  open_dashboards("talos.local", {"grafana", "prometheus", "hubble", "traefik"});
  destroy();
}

TEST_F(WholeStackExample, SandboxMovesToItsOwnSwitchAndBackWhileItRuns) {
  serve_on_loopback("10.77.5.0/24");
  for (const std::string own_switch : {"false", "true", "false"}) {
    use(replaced(std::string(embedded_example("sandbox")), "\nspec:\n",
                 "\nspec:\n  network: {nodeSubnet: 10.77.5.0/24, ownSwitch: " + own_switch + "}\n"));
    converge();
    open_dashboards("talos.local", {"grafana", "traefik"});
  }
}

TEST_F(WholeStackExample, HaSleepsThroughARestartOfTheHostAndWakesWithItsDashboards) {
  use_example("ha");
  converge();
  tbx(0, "stop cluster.yaml --yes");
  host().control({"reboot-host"});
  tbx(0, "drift cluster.yaml");
  tbx(0, "start cluster.yaml");
  open_dashboards("ha.local", {"grafana", "traefik"});
}

TEST_F(WholeStackExample, SandboxGrowsByAWorkerAndShrinksAgain) {
  use_example("sandbox");
  converge();
  tbx(0, "scale cluster.yaml worker=2");
  converge();
  tbx(0, "remove cluster.yaml talos-hypv-worker-02 --yes");
  converge();
  open_dashboards("talos.local", {"hubble"});
}

TEST_F(WholeStackExample, SingleGoesFromNothingToDashboardsThatAnswerAndAwayAgain) {
  use_example("single");
  converge();
  open_dashboards("single.local", {"hubble", "traefik"});
  destroy();
}

TEST_F(WholeStackExample, HaGoesFromNothingToDashboardsThatAnswerAndAwayAgain) {
  use_example("ha");
  converge();
  open_dashboards("ha.local", {"grafana", "prometheus", "hubble", "traefik"});
  destroy();
}

}  // namespace
}  // namespace tbx::test
