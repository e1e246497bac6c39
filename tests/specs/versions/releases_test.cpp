// The list of known releases: what is built in, a newer one in its place, and what lies beyond it.
#include "specs/versions/releases.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "specs/talos/config_types.h"

namespace tbx {
namespace {

constexpr const char* newer_list = R"(defaultTalos: v1.15.2
talos:
  - {latest: v1.14.9, kubernetes: [v1.32, v1.37], etcd: v3.7}
  - {latest: v1.15.2, kubernetes: [v1.33, v1.38], etcd: v3.7}
kubernetes: [v1.38.1]
)";

ReadReleases read(const std::string& text) { return read_releases(make_source("r.yaml", text)); }

/// Until it goes out of scope.
struct UseInstead {
  explicit UseInstead(const std::string& text) { use_releases(read(text).releases); }
  ~UseInstead() { use_releases(std::nullopt); }
};

TEST(KnownReleases, HaveADefaultOfTheNewestPatchOfItsMinor) {
  const std::string talos = default_talos_version();
  EXPECT_EQ(talos, latest_talos_patch(parse_version(talos)->minor));
  EXPECT_TRUE(takes_kubernetes(talos, default_kubernetes_version(talos)));
}

TEST(KnownReleases, HaveTheirFieldsInTheTableOfScriptsTalosTypes) {
  for (const TalosRelease& release : known_releases().talos) {
    EXPECT_TRUE(described_talos_releases().has(release.latest.minor)) << release.latest.minor;
  }
}

TEST(KnownReleases, GiveATalosThatTakesTheKubernetesOfTheFile) {
  EXPECT_EQ(default_talos_version("v1.36.0"), default_talos_version());
  EXPECT_TRUE(default_talos_version("v1.30.0").starts_with("v1.12."));
  EXPECT_TRUE(default_talos_version("v1.37.0").starts_with("v1.14."));
  EXPECT_EQ(default_talos_version("v1.20.0"), "");
}

TEST(KnownReleases, BeyondTheListGoByTheRulesOfTheLastOne) {
  EXPECT_EQ(parse_talos_version("v1.15.0").value_or(""), "v1.15.0");
  EXPECT_EQ(kubernetes_range_text("v1.15.0"), "1.33 to 1.38");
  EXPECT_EQ(kubernetes_range_text("v1.16.0"), "1.34 to 1.39");
  EXPECT_FALSE(parse_talos_version("v1.17.0"));
  EXPECT_FALSE(share_etcd_data("v1.14.0", "v1.15.0")) << "nobody knows";
  EXPECT_TRUE(share_etcd_data("v1.15.0", "v1.15.1"));
}

TEST(KnownReleases, MayBeReplacedByANewerList) {
  const UseInstead instead(newer_list);
  EXPECT_EQ(default_talos_version(), "v1.15.2");
  EXPECT_EQ(default_kubernetes_version("v1.15.0"), "v1.38.1");
  EXPECT_EQ(why_talos_is_a_guess("v1.15.0"), "");
  EXPECT_NE(why_talos_is_a_guess("v1.16.0"), "");
  EXPECT_FALSE(parse_talos_version("v1.13.0"));
}

TEST(KnownReleases, OfAListThatCantBeUsedAreToldWithTheirPlace) {
  struct Case {
    std::string from;
    std::string to;
    int line;
    std::string message;
  };
  for (const Case& each : std::vector<Case>{
           {"v1.15.2\ntalos", "v1.16.0\ntalos", 1,
            "this minor version of Talos is missing from the list under \"talos:\" in this file: add one of its "
            "releases there"},
           {"defaultTalos", "default", 1, "defaultTalos is missing"},
           {"v1.14.9", "1.14", 3, "write a full version, like v1.13.12"},
           {"latest: v1.14.9", "latest: v1.13.9", 3,
            "the list lacks Talos 1.14: add it, because an upgrade can't skip a minor release"},
           {"[v1.32, v1.37]", "v1.37", 3, "write the oldest and the newest Kubernetes release, like [v1.31, v1.36]"},
           {"[v1.32, v1.37]", "[v1.37, v1.32]", 3,
            "this range of Kubernetes releases is reversed: write the older one first"},
           {"etcd: v3.7}", "etcd: new}", 3, "write a minor release, like v3.6"},
           {"[v1.38.1]", "[v1.38.1, v1.38.2]", 5, "Kubernetes 1.38 is listed twice"},
           {"[v1.38.1]", "v1.38.1", 5, "kubernetes has to be a list of versions"},
       }) {
    std::string text = newer_list;
    text.replace(text.find(each.from), each.from.size(), each.to);
    const ReadReleases result = read(text);
    EXPECT_FALSE(result.releases) << each.to;
    ASSERT_FALSE(result.problems.empty()) << each.to;
    const bool is_told = std::ranges::any_of(result.problems, [&](const Problem& problem) {
      return problem.line == each.line && problem.message == each.message;
    });
    EXPECT_TRUE(is_told) << each.to << ": " << result.problems.front().line << ": " << result.problems.front().message;
  }
  EXPECT_FALSE(read("").releases);
  EXPECT_FALSE(read("[]").releases);
}

TEST(ChartVersions, AreTheSameWithAVOrWithout) {
  EXPECT_TRUE(is_same_chart_version("1.21.1", "v1.21.1"));
  EXPECT_TRUE(is_same_chart_version("1.21.1+up1", "1.21.1"));
  EXPECT_FALSE(is_same_chart_version("1.21.1", "1.21.2"));
  EXPECT_FALSE(is_same_chart_version("1.21.1", "1.21.1-rc.1"));
}

}  // namespace
}  // namespace tbx
