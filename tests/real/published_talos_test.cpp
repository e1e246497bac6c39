// Clusters as their users have them: the published Talos, and addons whose charts and images come from the internet.
// Each night on GitHub (.github/workflows/night.yml); `make published` elsewhere.
#include <cstdlib>

#include "specs/embedded.h"
#include "specs/versions/versions.h"
#include "tests/real/support/real_talos.h"

namespace tbx::test {
namespace {

class PublishedTalos : public RealTalos {
 protected:
  void SetUp() override {
    const char* network = std::getenv("TBX_TESTS_NETWORK");
    if (network == nullptr || std::string(network) != "host") GTEST_SKIP() << "there is no internet: make published";
    RealTalos::SetUp();
  }
  void begin_on_a_host() override { begin_with_vms({"--internet"}); }

  static void use_example(const std::string& name) { use_published(std::string(embedded_example(name))); }
  static void edit(const std::string& from, const std::string& to) {
    write("cluster.yaml", replaced(read("cluster.yaml"), from, to));
  }
};

const std::vector<std::string> dashboards = {"grafana", "prometheus", "hubble", "traefik"};

TEST_F(PublishedTalos, TheDefaultExampleServesItsDashboards) {
  use_example("sandbox");
  converge_in_time();
  open_dashboards("talos.local", dashboards);

  tbx(0, "scale cluster.yaml worker=2");
  converge_in_time();

  host().control({"reboot-host"});
  converge_in_time();
  open_dashboards("talos.local", dashboards);
}

TEST_F(PublishedTalos, TalosAndKubernetesAreUpgradedByAMinorVersion) {
  const std::string old_talos = latest_talos_patch(12);
  const std::string old_kubernetes = latest_kubernetes_patch(35);
  use_published("apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: old}\nspec:\n  talos: {version: " + old_talos +
                "}\n  kubernetes: {version: " + old_kubernetes + "}\n  workers: {count: 1}\n  addons: [cilium]\n");
  converge_in_time();
  edit(old_talos, latest_talos_patch(13));
  converge_in_time();
  edit(old_kubernetes, latest_kubernetes_patch(36));
  converge_in_time();
}

TEST_F(PublishedTalos, ApplyRecoversAfterOneOfThreeControlPlaneVmsIsDeleted) {
  use_published(R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: three}
spec:
  controlPlane: {count: 3, memory: 3Gi}
  addons: [cilium]
)");
  converge_in_time();
  host().control({"delete-machine", "three-cp-02"});
  converge_in_time();
}

TEST_F(PublishedTalos, TheSandboxStartsFromFetchedImagesWithoutInternetAccess) {
  use_example("sandbox");
  tbx(0, "fetch cluster.yaml");
  set_internet(false);
  converge_in_time();
  open_dashboards("talos.local", dashboards);
}

}  // namespace
}  // namespace tbx::test
