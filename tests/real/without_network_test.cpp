// The whole stack on a machine without a network, from what another machine has fetched.
#include <cstdlib>
#include <filesystem>

#include "providers/support/http/http_probe.h"
#include "specs/embedded.h"
#include "tests/real/support/outside.h"
#include "tests/real/support/whole_stack.h"
#include "tests/support/lab/lab.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class WholeStackFromABundle : public WholeStack {
 protected:
  void SetUp() override {
    if (std::getenv("TBX_LOOPBACK_ONLY") == nullptr) GTEST_SKIP() << "there is a network: scripts/loopback_only.sh";
    WholeStack::SetUp();
  }
  void begin_on_a_host() override { begin_on_a_bare_host("host"); }

  /// The second machine has only the cluster file and the bundle of the first.
  void move_to_another_machine() {
    fs::remove_all("_out");
    ::setenv("XDG_DATA_HOME", fs::absolute("data-of-the-other").c_str(), 1);
    for (const char* tool : {"TBX_TALOSCTL", "TBX_KUBECTL", "TBX_HELM"}) ::unsetenv(tool);
    begin_on_a_bare_host("other-host");
    the_lab()->follow(host(), Registries::out_of_reach);
  }
};

TEST(AttemptsToGoOut, TheKernelCountsAConnectionAttemptBeyondLoopback) {
  if (std::getenv("TBX_LOOPBACK_ONLY") == nullptr) GTEST_SKIP() << "there is a network: scripts/loopback_only.sh";
  const std::int64_t before = attempts_to_go_out();
  EXPECT_EQ(probe_http({{"192.0.2.1", 80, "example.com", "/"}}, 1).front().detail.find("HTTP"), std::string::npos);
  EXPECT_GT(attempts_to_go_out(), before);
}

TEST_F(WholeStackFromABundle, ABundleBuildsTheSandboxWithoutAnyInternetRequest) {
  // The lab's kubectl is 1.34, and tbx accepts only a kubectl that fits the cluster.
  use_published(
      replaced(std::string(embedded_example("sandbox")), "\nspec:\n", "\nspec:\n  kubernetes: {version: v1.34.3}\n"));
  {
    const Outside outside;
    tbx(0, "fetch cluster.yaml --bundle sandbox.cpio");
    EXPECT_TRUE(contains(outside.requests(), "GET https://helm.cilium.io/index.yaml"));
    EXPECT_TRUE(contains(outside.requests(), "GET https://registry.k8s.io/v2/kube-apiserver/manifests/"));
  }
  move_to_another_machine();
  const std::int64_t before = attempts_to_go_out();
  tbx(0, "fetch cluster.yaml --from sandbox.cpio");
  converge();
  open_dashboards("talos.local", {"grafana", "prometheus", "hubble", "traefik"});
  EXPECT_EQ(attempts_to_go_out() - before, 0);
  tbx(0, "scale cluster.yaml worker=2");
  converge();
  host().control({"delete-machine", "talos-hypv-worker-01"});
  converge();
  open_dashboards("talos.local", {"grafana", "traefik"});
  EXPECT_EQ(attempts_to_go_out() - before, 0);
}

}  // namespace
}  // namespace tbx::test
