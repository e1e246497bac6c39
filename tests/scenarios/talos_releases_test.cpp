// Each minor release of Talos, driven by the talosctl that came with it.
#include <algorithm>

#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"
#include "tests/support/lab/lab.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

struct Release {
  const char* minor;
  const char* version;
};

class TalosReleases : public CommandTest {
 protected:
  static constexpr const char* without_versions =
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: ha}\nspec:\n  workers: {count: 1}\n  addons: [cilium]\n";

  static std::string spec_of(const std::string& release) {
    return replaced(without_versions, "spec:\n", "spec:\n  talos: {version: " + release + "}\n");
  }

  /// One apply, after which nothing is left to do.
  static void converge(const std::string& text) {
    write("cluster.yaml", text);
    expect(0, "apply cluster.yaml --sim w.json --yes");
    expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
  }

  /// False where the lab is asked for and has none of that release.
  static bool take_talosctl(const std::string& minor) { return the_lab() == nullptr || Lab::take_talosctl(minor); }
};

class TalosRelease : public TalosReleases, public testing::WithParamInterface<Release> {
 protected:
  void SetUp() override { ASSERT_TRUE(take_talosctl(GetParam().minor)) << "make lab builds that talosctl"; }
};

TEST_P(TalosRelease, IsCreatedScaledAndScaledBack) {
  const std::string one = spec_of(GetParam().version);
  converge(one);
  converge(replaced(one, "count: 1", "count: 2"));
  converge(one);
}

TEST_P(TalosRelease, StaysWhereTheFileNamesNoVersionWhateverANewClusterWouldGet) {
  converge(spec_of(GetParam().version));
  write("cluster.yaml", without_versions);
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
  const std::string known = read(source_root() + "/specs/releases.yaml");
  write("releases.yaml", replaced(known, "defaultTalos: v1.13.12", "defaultTalos: v1.14.8"));
  const EnvironmentVariable newer("TBX_RELEASES", "releases.yaml");
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
}

INSTANTIATE_TEST_SUITE_P(Each, TalosRelease,
                         testing::Values(Release{"1.11", "v1.11.6"}, Release{"1.12", "v1.12.12"},
                                         Release{"1.13", "v1.13.12"}, Release{"1.14", "v1.14.8"}),
                         [](const auto& release) {
                           std::string name = release.param.minor;
                           std::ranges::replace(name, '.', '_');
                           return name;
                         });

TEST_F(TalosReleases, AreReachedOneAfterTheOtherEachWithATalosctlThatKnowsIt) {
  ASSERT_TRUE(take_talosctl("1.13")) << "make lab builds that talosctl";
  converge(spec_of("v1.12.12"));
  converge(spec_of("v1.13.12"));
  ASSERT_TRUE(take_talosctl("1.14")) << "make lab builds that talosctl";
  converge(spec_of("v1.14.8"));
}

}  // namespace
}  // namespace tbx::test
