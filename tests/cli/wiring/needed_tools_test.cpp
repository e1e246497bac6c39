#include "cli/wiring/needed_tools.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "tests/support/places.h"

namespace tbx {
namespace {

ClusterSpec cluster(const std::string& talos, const std::string& kubernetes = "") {
  ClusterSpec spec;
  spec.talos_version = talos;
  spec.kubernetes_version = kubernetes;
  return spec;
}

/// Returns the fitting range and the best release, such as "1.13 or 1.14: v1.13.12".
std::string talosctl_for(const std::string& talos, const std::vector<std::string>& running = {}) {
  const NeededTool tool = needed_tools(cluster(talos), running).at(0);
  return range_text(tool.fitting) + ": " + format_version(tool.best);
}

TEST(NeededTools, TalosctlMustMatchTheClustersMinorVersionOrTheNext) {
  EXPECT_EQ(talosctl_for("v1.13.9"), "1.13 or 1.14: v1.13.9");
  EXPECT_EQ(talosctl_for("v1.13.9", {"v1.13.9", "v1.13.9"}), "1.13 or 1.14: v1.13.9");
}

TEST(NeededTools, AnUpgradeNeedsTheTalosctlOfTheNextMinorVersion) {
  EXPECT_EQ(talosctl_for("v1.13.9", {"v1.12.6"}), "1.13: v1.13.9");
  EXPECT_EQ(talosctl_for("v1.14.2", {"v1.12.6"}), "1.13: " + latest_talos_patch(13));
  EXPECT_EQ(talosctl_for("v1.14.2", {"v1.13.1", "v1.12.6"}), "1.13: " + latest_talos_patch(13));
  EXPECT_EQ(talosctl_for("v1.14.2", {"v1.13.1", "v1.13.1"}), "1.14: v1.14.2");
}

TEST(NeededTools, KubectlMustBeWithinOneMinorVersionOfKubernetes) {
  const NeededTool named = needed_tools(cluster("v1.13.12", "v1.35.1")).at(1);
  EXPECT_EQ(range_text(named.fitting), "1.34 to 1.36");
  EXPECT_EQ(format_version(named.best), "v1.35.1");
  const NeededTool open = needed_tools(cluster("v1.13.12")).at(1);
  EXPECT_EQ(format_version(open.best), default_kubernetes_version("v1.13.12")) << "what a new cluster gets";
}

TEST(NeededTools, TheRecommendedHelmVersionIsTheOneThatTheTestLabUses) {
  const NeededTool helm = needed_tools(cluster("v1.13.12")).at(2);
  EXPECT_EQ(range_text(helm.fitting), "3.18 or newer");
  std::ifstream stream(test::source_root() + "/scripts/lab_tools.sh");
  const std::string script{std::istreambuf_iterator<char>(stream), {}};
  EXPECT_NE(script.find(fmt::format("kubernetes-helm-{}.{}.", helm.best.major, helm.best.minor)), std::string::npos);
}

}  // namespace
}  // namespace tbx
