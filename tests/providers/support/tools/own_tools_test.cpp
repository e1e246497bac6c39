#include "providers/support/tools/own_tools.h"

#include <gtest/gtest.h>

#include <fstream>

#include "providers/support/tools/local_tools.h"
#include "tests/support/environment_variable.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

class OwnTools : public testing::Test {
 protected:
  static void put(const fs::path& program) {
    fs::create_directories(program.parent_path());
    std::ofstream(program) << "#!/bin/sh\n";
    fs::permissions(program, fs::perms::owner_all);
  }

  void put_own(const std::string& name) const { put(folder_ / "data" / "tbx" / "tools" / name); }

  /// Returns the name of the program that tbx would run if 1.13 and 1.14 fit.
  static std::string chosen(const MinorRelease& best = {1, 13}) {
    return LocalTools({{"talosctl", {{1, 13}, {1, 14}, best}}}).program("talosctl").filename().string();
  }

  const test::TemporaryFolder folder_;
  const test::EnvironmentVariable data_{"XDG_DATA_HOME", (folder_ / "data").string()};
  const test::EnvironmentVariable path_{"PATH", (folder_ / "bin").string()};
};

TEST_F(OwnTools, TalosctlIsTakenFromThePathIfTbxDownloadedNone) {
  EXPECT_EQ(chosen(), "");
  put(folder_ / "bin" / "talosctl");
  EXPECT_EQ(chosen(), "talosctl");
}

TEST_F(OwnTools, ACompatibleDownloadedTalosctlIsPreferredToTheOneOnThePath) {
  put(folder_ / "bin" / "talosctl");
  for (const std::string name :
       {"talosctl-1.12.9", "talosctl-1.15.0", "talosctl-1.13.4.part-7", "talosctl-x", "helm-1.13.4"}) {
    put_own(name);
  }
  EXPECT_EQ(chosen(), "talosctl");
  put_own("talosctl-1.14.2");
  EXPECT_EQ(chosen(), "talosctl-1.14.2");
}

TEST_F(OwnTools, TheBestMatchingTalosctlVersionIsPreferredToANewerOne) {
  put_own("talosctl-1.13.9");
  put_own("talosctl-1.13.12");
  put_own("talosctl-1.14.2");
  EXPECT_EQ(chosen(), "talosctl-1.13.12");
  EXPECT_EQ(chosen({1, 14}), "talosctl-1.14.2");
}

TEST_F(OwnTools, TheClosestTalosctlVersionIsUsedIfNoneIsCompatible) {
  put_own("talosctl-1.16.0");
  EXPECT_EQ(chosen(), "talosctl-1.16.0");
  put_own("talosctl-1.11.6");
  put_own("talosctl-1.12.9");
  EXPECT_EQ(chosen(), "talosctl-1.12.9");
}

TEST_F(OwnTools, TheTbxTalosctlVariableOverridesADownloadedTalosctl) {
  put_own("talosctl-1.13.12");
  const test::EnvironmentVariable named("TBX_TALOSCTL", "/elsewhere/my-talosctl");
  EXPECT_EQ(chosen(), "my-talosctl");
}

TEST_F(OwnTools, ChangingTheRequiredVersionRangeSelectsAnotherTalosctl) {
  put_own("talosctl-1.12.9");
  put_own("talosctl-1.13.12");
  LocalTools tools({{"talosctl", {{1, 13}, {1, 14}}}});
  EXPECT_TRUE(tools.change("talosctl", {{1, 11}, {1, 12}}));
  EXPECT_EQ(tools.program("talosctl").filename(), "talosctl-1.12.9");
  EXPECT_FALSE(tools.change("talosctl", {{1, 11}, {1, 12}})) << "it is in use already";
  EXPECT_FALSE(LocalTools().change("talosctl", {{1, 11}, {1, 12}})) << "only tools that may lie there";
}

}  // namespace
}  // namespace tbx
