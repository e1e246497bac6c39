#include "providers/talos/tool/client_version.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

std::string why_not(int minor, const std::vector<std::string>& talos) {
  const Status fits = must_fit({"v1." + std::to_string(minor) + ".6", minor}, talos);
  return fits ? "" : fits.error().message;
}

TEST(ClientVersion, FitsTheClustersReleaseAndTheOneBefore) {
  EXPECT_EQ(why_not(12, {"v1.12.4"}), "");
  EXPECT_EQ(why_not(12, {"v1.11.6", "v1.12.4"}), "") << "in the middle of an upgrade";
  EXPECT_EQ(why_not(13, {"v1.12.4"}), "");
  EXPECT_EQ(why_not(12, {}), "");
}

TEST(ClientVersion, OlderThanTheClusterIsRefused) {
  EXPECT_EQ(why_not(11, {"v1.12.4"}),
            "talosctl v1.11.6 is older than the cluster's Talos v1.12: install talosctl v1.12 or v1.13 with `tbx tools "
            "--install`, or set TBX_TALOSCTL to its path");
}

TEST(ClientVersion, NewerByTwoMinorReleasesIsRefused) {
  EXPECT_EQ(why_not(13, {"v1.11.6"}),
            "talosctl v1.13.6 is more than one minor release newer than the cluster's Talos v1.11: install talosctl "
            "v1.11 or v1.12 with `tbx tools --install`, or set TBX_TALOSCTL to its path");
}

TEST(ClientVersion, UpgradesNoNodeBeyondWhatItCanReadAfterwards) {
  EXPECT_TRUE(must_reach({"v1.13.1", 13}, "v1.13.9"));
  const Status reaches = must_reach({"v1.12.6", 12}, "v1.13.9");
  ASSERT_FALSE(reaches);
  EXPECT_EQ(reaches.error().message,
            "talosctl v1.12.6 can't manage Talos v1.13.9: install talosctl v1.13 with `tbx tools --install`, or set "
            "TBX_TALOSCTL to its path, and apply again");
}

TEST(ClientVersion, APlanTellsBeforeItsFirstStepWhereAnotherTalosctlIsDue) {
  Plan plan;
  plan.actions = {{UpgradeTalos{"demo-cp-01", "v1.12.6", "v1.13.9", ""}, "", Impact::none, {}},
                  {UpgradeTalos{"demo-cp-01", "v1.13.9", "v1.14.2", ""}, "", Impact::none, {}}};
  EXPECT_EQ(stops_half_way({"v1.13.1", 13}, plan),
            "talosctl v1.13.1 can't manage Talos v1.14.2, so apply will stop before it upgrades demo-cp-01. When it "
            "has stopped, install talosctl v1.14 with `tbx tools --install`, and run apply again.");
  EXPECT_EQ(stops_half_way({"v1.14.0", 14}, plan), "");
}

}  // namespace
}  // namespace tbx
