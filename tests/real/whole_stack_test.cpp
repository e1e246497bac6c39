// The examples as their users meet them, with nothing simulated by tbx: from nothing to dashboards that answer, what
// happens to a cluster later, and that nothing is left in the end.
#include <filesystem>

#include "specs/embedded.h"
#include "tests/real/support/whole_stack.h"
#include "tests/support/fakes/downloads/boot_images.h"
#include "tests/support/lab/lab.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class WholeStackExample : public WholeStack {
 protected:
  /// The scenarios pin the releases of the ready-made tools (scripts/lab_tools.sh sandbox), so no tool is compiled.
  static constexpr const char* releases = "  talos: {version: v1.12.6}\n  kubernetes: {version: v1.34.3}\n";

  void begin_on_a_host() override {
    WholeStack::begin_on_a_host();
    put_boot_images(host().drive() / "iso", "v1.12.6-amd64");
    ASSERT_TRUE(Lab::take_talosctl("1.12"));
  }

  /// `keys` are further lines for the example's spec.
  static void use_example(const std::string& name, const std::string& keys = "") {
    use(replaced(std::string(embedded_example(name)), "\nspec:\n", "\nspec:\n" + keys + releases));
  }

  void destroy() const {
    tbx(0, "destroy cluster.yaml --yes");
    EXPECT_TRUE(nlohmann::json::parse(read(host().state_file())).at("machines").empty());
    EXPECT_TRUE(!fs::exists(host().drive() / "vm" / "tbx") || fs::is_empty(host().drive() / "vm" / "tbx"));
    EXPECT_EQ(read("lab/hosts"), "127.0.0.1 localhost\n");
  }
};

TEST_F(WholeStackExample, SandboxGoesFromNothingToDashboardsThatAnswerAndAwayAgain) {
  use_example("sandbox");
  converge();
  open_dashboards("talos.local", {"grafana", "prometheus", "hubble", "traefik"});
  destroy();
}

TEST_F(WholeStackExample, SandboxOnItsOwnSwitchAnswersWithoutTbxWhenTheHostHasRestarted) {
  serve_on_loopback("10.77.5.0/24");
  use_example("sandbox", "  network: {nodeSubnet: 10.77.5.0/24, ownSwitch: true}\n");
  converge();
  host().control({"reboot-host"});
  open_dashboards("talos.local", {"grafana", "prometheus", "hubble", "traefik"});
  destroy();
}

TEST_F(WholeStackExample, HaSleepsThroughARestartOfTheHostAndWakesWithItsDashboards) {
  use_example("ha");
  converge();
  tbx(0, "stop cluster.yaml --yes");
  host().control({"reboot-host"});
  tbx(0, "drift cluster.yaml");
  tbx(0, "start cluster.yaml");
  open_dashboards("ha.local", {"grafana", "prometheus", "hubble", "traefik"});
  destroy();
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

}  // namespace
}  // namespace tbx::test
