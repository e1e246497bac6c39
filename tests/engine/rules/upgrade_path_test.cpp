// Tests the releases that an upgrade passes through: none twice, and none older than the running one.
#include "engine/rules/upgrade_path.h"

#include <gtest/gtest.h>

#include <array>

#include "specs/versions/releases.h"

namespace tbx {
namespace {

/// The hops as a text such as "talos v1.12.11, kubernetes v1.35.4", or the rule that refuses the upgrade.
std::string path(const Releases& running, const Releases& wanted) {
  const auto hops = upgrade_path(running, wanted);
  if (!hops) return hops.error().rule;
  std::string text;
  for (const UpgradeHop& hop : *hops) {
    text += (text.empty() ? "" : ", ") + std::string(hop.what == UpgradeHop::What::talos ? "talos " : "kubernetes ");
    text += hop.to;
  }
  return text;
}

TEST(ReleasePath, UnchangedOrUnknownVersionsNeedNoUpgrade) {
  EXPECT_EQ(path({"v1.12.4", "v1.35.0"}, {"v1.12.4", "v1.35.0"}), "");
  EXPECT_EQ(path({"v1.12.4", ""}, {"v1.12.4", ""}), "");
  EXPECT_EQ(path({"", "v1.35.0"}, {"v1.12.4", "v1.35.0"}), "");
}

TEST(ReleasePath, TalosUpgradesDirectlyWithinAMinorVersionOrFromItsLatestPatch) {
  EXPECT_EQ(path({"v1.11.6", "v1.34.2"}, {"v1.11.7", "v1.34.2"}), "talos v1.11.7");
  EXPECT_EQ(path({"v1.12.999", "v1.35.0"}, {"v1.13.0", "v1.35.0"}), "talos v1.13.0")
      << "what runs is newer than any patch that tbx knows";
}

TEST(ReleasePath, KubernetesIsUpgradedFirstIfTheNextTalosDoesNotSupportIt) {
  EXPECT_EQ(path({"v1.12.4", "v1.30.2"}, {"v1.13.0", "v1.31.0"}), "talos v1.12.12, kubernetes v1.31.0, talos v1.13.0");
}

TEST(ReleasePath, ATalosUpgradeNeverSkipsAMinorVersion) {
  const std::vector<std::array<const char*, 3>> cases{
      {"v1.14.8", "v1.15.2", "talos v1.15.2"}, {"v1.14.1", "v1.15.0", "talos v1.14.8, talos v1.15.0"},
      {"v1.10.7", "v1.11.6", "talos v1.11.6"}, {"v1.14.1", "v1.16.0", "version-skew"},
      {"v1.12.4", "v1.16.0", "version-skew"},  {"v1.9.5", "v1.12.0", "version-skew"},
  };
  for (const auto& [running, wanted, hops] : cases) EXPECT_EQ(path({running, ""}, {wanted, ""}), hops) << wanted;
  const std::string reason = upgrade_path({"v1.14.1", ""}, {"v1.16.0", ""}).error().reason;
  EXPECT_NE(reason.find("First set talos.version to the latest release of v1.15 and apply. Then set it to v1.16.0"),
            std::string::npos)
      << reason;
}

TEST(ReleasePath, AnUpgradeAcrossATalosVersionMissingFromTheReleaseListIsRefused) {
  use_releases(read_releases(make_source("old.yaml",
                                         "defaultTalos: v1.12.0\n"
                                         "talos: [{latest: v1.12.0, kubernetes: [v1.30, v1.35], etcd: v3.6}]\n"
                                         "kubernetes: [v1.35.0]\n"))
                   .releases);
  EXPECT_EQ(path({"v1.12.0", ""}, {"v1.14.1", ""}), "version-skew");
  EXPECT_EQ(path({"v1.13.5", ""}, {"v1.14.1", ""}), "talos v1.14.1");
  use_releases(std::nullopt);
}

TEST(ReleasePath, TalosAndKubernetesDowngradesAreRefused) {
  EXPECT_EQ(path({"v1.13.0", "v1.35.0"}, {"v1.12.4", "v1.35.0"}), "downgrade");
  EXPECT_EQ(path({"v1.13.0", "v1.35.2"}, {"v1.13.0", "v1.35.0"}), "downgrade");
}

}  // namespace
}  // namespace tbx
