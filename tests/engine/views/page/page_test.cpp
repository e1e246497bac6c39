// The page about a cluster. How it looks and behaves in a browser is tried by scripts/look_at_pages.sh.
#include "engine/views/page/page.h"

#include <algorithm>
#include <functional>

#include <gtest/gtest.h>

#include "engine/views/page/html.h"
#include "engine/views/page/lanes.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

ClusterSpec lab() { return test::small_cluster(1, 2, "cilium, metallb, traefik"); }

std::string page_about(const ClusterSpec& wanted, const Observed& found, std::vector<PastRun> runs = {}) {
  const Plan plan = make_plan(wanted, found);
  return page_of({.overview = overview_of(wanted, found, plan),
                  .plan = plan,
                  .drift = drift_of(plan),
                  .arguments = "cluster.yaml",
                  .runs = std::move(runs)});
}

std::string between(const std::string& text, std::string_view begin, std::string_view end) {
  const std::size_t from = text.find(begin);
  if (from == std::string::npos) return "";
  return text.substr(from + begin.size(), text.find(end, from + begin.size()) - from - begin.size());
}

std::size_t count(const std::string& text, std::string_view part) {
  std::size_t found = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++found;
  return found;
}

TEST(Page, TheStatusPageHeadlineStatesTheClusterHealth) {
  struct World {
    std::string headline;
    std::function<void(Observed&)> change;
  };
  const std::vector<World> worlds{
      {"demo runs. It matches its file.", [](Observed&) {}},
      {"demo runs. 1 thing differs from its file.",
       [](Observed& found) { test::machine_named(found, "demo-worker-02").cpu_count = 4; }},
      {"demo runs. worker-02 is not Ready.", [](Observed& found) { test::switch_off(found, "demo-worker-02"); }},
      {"demo is stopped.", test::put_to_sleep},
      {"demo does not exist yet.", [](Observed& found) { found = test::empty_host(); }},
  };
  for (const World& world : worlds) {
    Observed found = test::converged_world(lab());
    world.change(found);
    const std::string page = page_about(lab(), found);
    EXPECT_EQ(between(page, "<h1>", "</h1>"), world.headline);
    EXPECT_EQ(between(page, "<title>", "</title>"), world.headline);
  }
}

TEST(Page, TheStatusPageShowsDriftInTheBoxOfTheAffectedNode) {
  Observed found = test::converged_world(lab());
  test::machine_named(found, "demo-worker-02").cpu_count = 4;
  const std::string box = between(page_about(lab(), found), "title=\"demo-worker-02\">", "</li>");
  EXPECT_NE(box.find("<strong>cpus 4, should&#160;be&#160;2</strong>"), std::string::npos) << box;
}

TEST(Page, TheStatusPageEscapesUntrustedText) {
  const std::string evil = "</script><script>alert(\"1\")</script><img src=x onerror='alert(2)'>\xE2\x80\xAE";
  Observed found = test::converged_world(lab());
  found.helm.releases[0].ready = Presence::absent;
  found.helm.releases[0].not_ready = {evil};
  found.helm.releases[1].version = evil;
  found.kubernetes.version = evil;
  const std::string page = page_about(lab(), found, {{.commit = evil, .result = evil}});
  EXPECT_EQ(count(page, "<script"), 1U);
  EXPECT_EQ(count(page, "<img"), 0U);
  EXPECT_TRUE(std::ranges::all_of(page, [](char byte) { return byte == '\n' || (byte >= ' ' && byte <= '~'); }));
}

TEST(Page, TheContentSecurityPolicyAllowsOnlyTheStatusPagesOwnScript) {
  const std::string page = page_about(lab(), test::converged_world(lab()));
  EXPECT_NE(page.find("default-src 'none'"), std::string::npos);
  EXPECT_EQ(between(page, "script-src '", "'"), script_digest(between(page, "<script>", "</script>")));
}

TEST(Page, TheStatusPageStaysSmallForAThousandNodes) {
  const ClusterSpec wanted = test::spec_from(
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: demo}\n"
      "spec: {controlPlane: {count: 3}, workers: {count: 997}, network: {podSubnet: 10.240.0.0/14}}\n");
  Observed found = test::converged_world(wanted);
  for (Machine& machine : found.host.machines) machine.cpu_count = 4;
  test::switch_off(found, "demo-worker-07");
  EXPECT_LT(page_about(wanted, found).size(), 300'000U);
}

TEST(Lanes, ThePlanTimelineShowsTheClusterFirstAndGroupsSimilarNodes) {
  const Plan plan = make_plan(test::small_cluster(1, 20, "cilium, metallb, traefik"), test::empty_host());
  const Timeline timeline = timeline_of(plan);
  const std::vector<Lane> lanes = lanes_of(plan, timeline);
  ASSERT_GE(lanes.size(), 4U);
  EXPECT_EQ(lanes.front().name, "Cluster");
  EXPECT_TRUE(std::ranges::any_of(lanes, [](const Lane& lane) { return lane.nodes == 20; }));
  EXPECT_LT(lanes.size(), 12U);

  double end = 0;
  for (const ChainStretch& stretch : chain_over(lanes, timeline)) {
    EXPECT_DOUBLE_EQ(stretch.start, end) << "the longest chain is one line";
    end = stretch.end;
  }
  EXPECT_DOUBLE_EQ(end, timeline.total_seconds);
}

}  // namespace
}  // namespace tbx
