// How a cluster is, as data: worlds, and the sentence that each is told in.
#include "engine/views/status/overview.h"

#include <functional>

#include <gtest/gtest.h>

#include "engine/views/page/page.h"
#include "engine/views/status/etcd_overview.h"
#include "engine/views/status/status.h"
#include "engine/watch/watch_look.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

ClusterSpec lab() {
  return test::spec_from(
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n"
      "spec:\n  talos: {version: v1.12.4}\n  controlPlane: {count: 1}\n  workers: {count: 2, memory: 4Gi}\n"
      "  addons: [{name: cilium, version: 1.18.0}, {name: metallb, version: 0.16.1}, {name: traefik, version: "
      "37.0.0}]\n"
      "  routes: {web.local: {service: default/web, port: 80}}\n");
}

Overview overview_of(const ClusterSpec& wanted, const Observed& found) {
  return tbx::overview_of(wanted, found, make_plan(wanted, found));
}

const ThingOverview& thing_named(const Overview& overview, std::string_view name) {
  const auto thing = std::ranges::find(overview.things, name, &ThingOverview::name);
  EXPECT_NE(thing, overview.things.end()) << name;
  return *thing;
}

void hide_kubernetes(Observed& found) {
  found.kubernetes = KubernetesState();
  found.helm = HelmState();
  found.kubernetes.reason = found.helm.reason = "connection refused";
}

TEST(Overview, TheStatusSummaryNamesTheMostImportantProblem) {
  struct World {
    Life life;
    std::string sentence;
    std::function<void(Observed&)> change;
  };
  const std::vector<World> worlds{
      {Life::running, "lab runs.", [](Observed&) {}},
      {Life::running, "lab runs. worker-02 is not Ready.",
       [](Observed& found) { test::node_named(found, "lab-worker-02").ready = false; }},
      {Life::running, "lab runs. worker-01 and worker-02 are not Ready.",
       [](Observed& found) {
         test::switch_off(found, "lab-worker-01");
         test::lose_machine(found, "lab-worker-02", true);
       }},
      {Life::running, "lab runs. metallb is not ready.",
       [](Observed& found) { found.helm.releases[1].ready = Presence::absent; }},
      {Life::running, "lab runs. web.local does not answer.",
       [](Observed& found) { found.access.probes[0].answers = false; }},
      {Life::running, "The VMs of lab run. Kubernetes and Helm could not be checked.", hide_kubernetes},
      {Life::running, "lab is down: none of its nodes is Ready.",
       [](Observed& found) {
         for (KubernetesNode& node : found.kubernetes.nodes) node.ready = false;
       }},
      {Life::running, "lab is down: etcd has lost its quorum.", [](Observed& found) { found.etcd.has_leader = false; }},
      {Life::asleep, "lab is stopped.", test::put_to_sleep},
      {Life::asleep, "lab was stopped, but lab-worker-01 still runs.",
       [](Observed& found) {
         test::put_to_sleep(found);
         test::machine_named(found, "lab-worker-01").power = Power::running;
       }},
      {Life::absent, "lab does not exist yet.", [](Observed& found) { found = test::empty_host(); }},
      {Life::unknown, "lab could not be checked: there is no PowerShell.",
       [](Observed& found) {
         found = Observed();
         found.host.reason = "there is no PowerShell";
       }},
  };
  for (const World& world : worlds) {
    Observed found = test::converged_world(lab());
    world.change(found);
    const Overview overview = overview_of(lab(), found);
    EXPECT_EQ(overview.sentence, world.sentence);
    EXPECT_EQ(overview.life, world.life) << world.sentence;
    EXPECT_EQ(overview.is_down, world.sentence.find(" is down") != std::string::npos) << world.sentence;
  }
}

TEST(Overview, StatusListsEachNodeAddonAndRouteWithItsProblem) {
  Observed found = test::converged_world(lab());
  test::switch_off(found, "lab-worker-02");
  found.helm.releases[1].ready = Presence::absent;
  found.helm.releases[1].not_ready = {"Deployment metallb-system/controller: 0 of 1 ready"};
  found.access.probes[0] = {"web.local", false, "connection refused"};
  const Overview overview = overview_of(lab(), found);

  std::vector<std::string> lines;
  for (const ThingOverview& thing : overview.things) {
    lines.push_back(thing.name + (thing.state == Readiness::ready ? "" : ": " + thing.reason));
  }
  EXPECT_EQ(lines, (std::vector<std::string>{"lab-cp-01", "lab-worker-01", "lab-worker-02: off", "cilium",
                                             "metallb: Deployment metallb-system/controller: 0 of 1 ready", "traefik",
                                             "web.local: does not answer (connection refused)"}));

  const ThingOverview& worker = thing_named(overview, "lab-worker-01");
  EXPECT_EQ(worker, (ThingOverview{.kind = ThingKind::node,
                                   .name = "lab-worker-01",
                                   .state = Readiness::ready,
                                   .is_there = true,
                                   .version = "v1.12.4",
                                   .address = "172.28.17.12",
                                   .role = "worker",
                                   .pool = "worker",
                                   .cpus = 2,
                                   .memory_bytes = std::int64_t{4} << 30,
                                   .is_running = true,
                                   .label = "Ready",
                                   .power = Power::running}));
  EXPECT_EQ(thing_named(overview, "web.local").address, "http://web.local/");
}

TEST(Overview, StatusListsANodeThatIsNotInTheClusterFile) {
  ClusterSpec smaller = lab();
  smaller.nodes.pop_back();
  const Overview overview = overview_of(smaller, test::converged_world(lab()));
  const ThingOverview& extra = thing_named(overview, "lab-worker-02");
  EXPECT_FALSE(extra.is_wanted);
  EXPECT_TRUE(extra.is_there);
  EXPECT_EQ(overview.sentence, "lab runs.");
}

TEST(Overview, TheStatusSummaryNamesANodeThatDoesNotExistYet) {
  EXPECT_EQ(overview_of(test::small_cluster(1, 3), test::converged_world(test::small_cluster(1, 2))).sentence,
            "demo runs. worker-03 does not exist.");
}

TEST(Overview, StatusReportsNoSystemOfAStoppedClusterAsUnreachable) {
  Observed found = test::converged_world(lab());
  test::put_to_sleep(found);
  for (const SystemOverview& system : overview_of(lab(), found).systems) {
    EXPECT_TRUE(system.is_observable) << system.reason;
  }
}

/// What each view says about lab-worker-02.
struct Views {
  std::string table;  ///< its row in `tbx status`
  std::string page;   ///< the class of its box
  Gravity watch = Gravity::differs;
};

Views views_of_worker(const Observed& found) {
  const ClusterSpec wanted = lab();
  const Plan plan = make_plan(wanted, found);
  const Drift drift = drift_of(plan);
  const Overview overview = tbx::overview_of(wanted, found, plan);
  EXPECT_FALSE(thing_named(overview, "lab-worker-02").is_well());

  const std::string status = status_text(wanted, found, plan, {});
  const std::size_t row = status.find("  lab-worker-02  ");
  const std::string page = page_of({.overview = overview, .plan = plan, .drift = drift, .arguments = "cluster.yaml"});
  const std::size_t box_end = page.find(R"(" title="lab-worker-02">)");
  const std::size_t box = page.rfind('"', box_end - 1) + 1;
  Views views{.table = status.substr(row, status.find('\n', row) - row), .page = page.substr(box, box_end - box)};

  const WatchLook look = watch_look({.overview = overview, .plan = plan, .drift = drift, .found = found});
  const auto trouble = std::ranges::find(look.troubles, "lab-worker-02", &Trouble::thing);
  EXPECT_NE(trouble, look.troubles.end());
  if (trouble != look.troubles.end()) views.watch = trouble->gravity;
  return views;
}

TEST(Overview, StatusPageAndWatchAgreeThatANodeWithoutAVmIsNotReady) {
  Observed found = test::converged_world(lab());
  test::lose_machine(found, "lab-worker-02", true);
  test::node_named(found, "lab-worker-02").ready = true;  // Kubernetes has not noticed yet
  const Views views = views_of_worker(found);
  EXPECT_TRUE(views.table.ends_with("  NotReady soon")) << views.table;
  EXPECT_EQ(views.page, "box down");
  EXPECT_GE(views.watch, Gravity::not_ready);
}

TEST(Overview, StatusPageAndWatchAgreeThatACordonedNodeThatIsOffIsNotReady) {
  Observed found = test::converged_world(lab());
  test::machine_named(found, "lab-worker-02").power = Power::off;
  test::node_named(found, "lab-worker-02").unschedulable = true;
  const Views views = views_of_worker(found);
  EXPECT_TRUE(views.table.ends_with("  NotReady soon")) << views.table;
  EXPECT_EQ(views.page, "box down");
  EXPECT_GE(views.watch, Gravity::not_ready);
}

TEST(Overview, StatusPageAndWatchAgreeThatACordonedNodeIsReadyButNeedsAttention) {
  Observed found = test::converged_world(lab());
  test::node_named(found, "lab-worker-02").unschedulable = true;
  const Views views = views_of_worker(found);
  EXPECT_TRUE(views.table.ends_with("  cordoned")) << views.table;
  EXPECT_EQ(views.page, "box differs");
  EXPECT_EQ(views.watch, Gravity::differs);
}

TEST(EtcdText, StatusShowsEtcdMemberHealthAndFailureTolerance) {
  EtcdState etcd;
  EXPECT_EQ(etcd_text(etcd), "unknown");
  etcd.presence = Presence::absent;
  EXPECT_EQ(etcd_text(etcd), "never bootstrapped");
  etcd.presence = Presence::present;
  etcd.has_leader = true;
  for (const char* id : {"a", "b", "c"}) etcd.members.push_back({.id = id, .node = id, .healthy = true});
  EXPECT_EQ(etcd_text(etcd), "3 members, 3 healthy, tolerates 1 failure");
  etcd.members[0].healthy = false;
  EXPECT_EQ(etcd_text(etcd), "3 members, 2 healthy, tolerates only 0 failures");
  etcd.members[1].healthy = false;
  EXPECT_EQ(etcd_text(etcd), "3 members, 1 healthy, no quorum (2 of 3 needed)");
  etcd.members[1].learner = true;
  EXPECT_EQ(etcd_text(etcd), "2 members, 1 healthy, no quorum (2 of 2 needed), 1 learner");
}

}  // namespace
}  // namespace tbx
