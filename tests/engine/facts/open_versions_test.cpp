// A version that the file does not name belongs to the cluster: no plan moves it, in either direction.
#include "engine/facts/open_versions.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "specs/base/json_text.h"
#include "specs/spec_json.h"
#include "specs/versions/versions.h"
#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/converged_world.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx {
namespace {

using test::converged_world;
using test::refused_in;
using test::startable_in;
using Ids = std::vector<std::string>;

/// A cluster whose file says just this of versions.
ClusterSpec file(const std::string& versions, int workers = 1, const std::string& addons = "") {
  return test::spec_from("apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: demo}\nspec:\n" + versions +
                         "  workers: {count: " + std::to_string(workers) + "}\n  addons: [" + addons + "]\n");
}

/// Everything as this file says, but for the releases that run.
Observed running(const ClusterSpec& spec, const std::string& talos, const std::string& kubernetes) {
  ClusterSpec as_it_runs = spec;
  as_it_runs.talos_version = talos;
  Observed found = converged_world(as_it_runs);
  found.kubernetes.version = kubernetes;
  for (KubernetesNode& node : found.kubernetes.nodes) node.kubelet_version = kubernetes;
  return found;
}

struct Trap {
  const char* why;
  const char* versions;  ///< of the file
  const char* talos;     ///< that runs
  const char* kubernetes;
  Ids refused = {};
};

TEST(OpenVersions, StayAsTheyRun) {
  for (const Trap& each : std::vector<Trap>{
           {"an older patch than the default", "", "v1.13.8", "v1.36.0"},
           {"a newer patch than the default", "", "v1.13.99", "v1.36.99"},
           {"the first release's default", "", "v1.12.4", "v1.35.0"},
           {"a patch that is newer than that", "", "v1.12.11", "v1.35.4"},
           {"the oldest minor release", "", "v1.11.6", "v1.34.1"},
           {"a newer minor release than the default", "", "v1.14.0", "v1.37.0"},
           {"one that tbx does not know yet", "", "v1.15.1", "v1.38.0"},
           {"one that it will never have heard of", "", "v1.29.3", "v1.52.0"},
           {"a pre-release", "", "v1.14.0-rc.1", "v1.37.0"},
           {"only Kubernetes is named", "  kubernetes: {version: v1.35.4}\n", "v1.12.4", "v1.35.4"},
           {"only Talos is named", "  talos: {version: v1.12.11}\n", "v1.12.11", "v1.34.2"},
           {"both are named, as they run", "  talos: {version: v1.12.11}\n  kubernetes: {version: v1.35.0}\n",
            "v1.12.11", "v1.35.0"},
           {"an older patch is named",
            "  talos: {version: v1.12.4}\n",
            "v1.12.11",
            "v1.35.0",
            {"upgrade-talos/demo downgrade"}},
           {"an older minor release is named",
            "  talos: {version: v1.12.12}\n",
            "v1.13.8",
            "v1.35.0",
            {"upgrade-talos/demo downgrade"}},
           {"an older Kubernetes is named",
            "  kubernetes: {version: v1.35.0}\n",
            "v1.12.4",
            "v1.35.4",
            {"upgrade-kubernetes/demo downgrade"}},
           {"Kubernetes wants another Talos, which is open",
            "  kubernetes: {version: v1.36.6}\n",
            "v1.12.4",
            "v1.35.4",
            {"upgrade-kubernetes/demo version-skew"}},
       }) {
    const ClusterSpec spec = file(each.versions);
    const Plan plan = make_plan(spec, running(spec, each.talos, each.kubernetes));
    EXPECT_EQ(startable_in(plan), Ids{}) << each.why;
    EXPECT_EQ(refused_in(plan), each.refused) << each.why;
    EXPECT_TRUE(plan.complete()) << each.why;
  }
}

TEST(OpenVersions, OfNodesWithSeveralReleasesStayOneByOne) {
  const ClusterSpec spec = file("", 3);
  Observed found = running(spec, "v1.12.4", "v1.35.0");
  found.talos["demo-worker-02"].version = "v1.12.11";
  EXPECT_EQ(startable_in(make_plan(spec, found)), Ids{}) << "an upgrade half way, whose line was taken out of the file";
  const ClusterSpec named = file("  talos: {version: v1.12.11}\n", 3);
  const Plan plan = make_plan(named, found);
  EXPECT_TRUE(test::can_start(plan, "upgrade-talos/demo-worker-01"));
  EXPECT_FALSE(test::can_start(plan, "upgrade-talos/demo-worker-02")) << "it runs that already";
}

TEST(OpenVersions, OfANewNodeAreThoseOfTheOthers) {
  const Observed found = running(file(""), "v1.12.11", "v1.35.4");
  const Plan plan = make_plan(file("", 2), found);
  EXPECT_EQ(std::get<CreateDisk>(test::action_in(plan, "create-disk/demo-worker-02").op).mark->image,
            "v1.12.11-amd64.vhdx");
  const auto& config = std::get<ApplyConfig>(test::action_in(plan, "apply-config/demo-worker-02").op);
  EXPECT_EQ(config.talos_version, "v1.12.11");
  EXPECT_EQ(config.kubernetes_version, "v1.35.4");
}

TEST(OpenVersions, OfANodeThatIsMadeAnewAreThoseOfTheOthers) {
  const ClusterSpec spec = file("", 2);
  const Observed found = running(spec, "v1.12.11", "v1.35.4");
  const std::string machine = found.host.machines.back().id;
  const Plan plan = make_plan_replacing(spec, found, {{"demo-worker-02", machine}});
  EXPECT_EQ(std::get<CreateDisk>(test::action_in(plan, "create-disk/demo-worker-02").op).mark->image,
            "v1.12.11-amd64.vhdx");
}

TEST(OpenVersions, AreNotGuessedForANewNodeWhileTheOthersAreOff) {
  const ClusterSpec spec = file("", 2);
  Observed found = running(file(""), "v1.12.11", "v1.35.4");
  for (Machine& machine : found.host.machines) machine.power = Power::off;
  for (auto& [name, talos] : found.talos) {
    talos = {};
    talos.presence = Presence::absent;
  }
  found.etcd = {};
  found.kubernetes = {};
  found.helm = {};
  const Plan plan = make_plan(spec, found);
  EXPECT_TRUE(test::can_start(plan, "start-machine/demo-cp-01"));
  EXPECT_FALSE(test::can_start(plan, "create-machine/demo-worker-02"));
  EXPECT_FALSE(plan.complete()) << "it is made in the next round";
}

TEST(OpenVersions, OfANewClusterAreTheDefaultsOfTheDay) {
  const ClusterSpec spec = file("");
  const Plan plan = make_plan(spec, test::empty_host());
  const auto& config = std::get<ApplyConfig>(test::action_in(plan, "apply-config/demo-cp-01").op);
  EXPECT_EQ(config.talos_version, default_talos_version());
  EXPECT_EQ(config.kubernetes_version, default_kubernetes_version(default_talos_version()));
}

TEST(OpenVersions, OfChartsStayWhateverTheCatalogueSays) {
  const ClusterSpec spec = file("", 1, "cilium, cert-manager");
  for (const char* version : {"0.9.0", "v0.9.0", "99.0.0"}) {
    Observed found = running(spec, "v1.13.8", "v1.36.0");
    for (Release& release : found.helm.releases) release.version = version;
    EXPECT_EQ(startable_in(make_plan(spec, found)), Ids{}) << version;
    found.helm.releases.front().values = "{}";
    const std::string id = "upgrade-release/" + found.helm.releases.front().name;
    const Action upgrade = test::action_in(make_plan(spec, found), id);
    EXPECT_EQ(std::get<UpgradeRelease>(upgrade.op).version, version) << "other values, and the same chart";
  }
}

TEST(OpenVersions, OfChartsMoveOnceTheFileNamesThem) {
  const ClusterSpec spec = file("", 1, "cilium, {name: cert-manager, version: 1.22.0}");
  Observed found = running(spec, "v1.13.8", "v1.36.0");
  const auto release = std::ranges::find(found.helm.releases, "cert-manager", &Release::name);
  release->version = "v1.22.0";
  EXPECT_EQ(startable_in(make_plan(spec, found)), Ids{}) << "with a v or without, it is one version";
  release->version = "v1.21.1";
  EXPECT_EQ(test::action_in(make_plan(spec, found), "upgrade-release/cert-manager").changes,
            (std::vector<Change>{{"version", "v1.21.1", "1.22.0", ChangeKind::chart_version}}));
}

/// As a tbx made it that gave Grafana less memory.
Observed made_by_an_earlier_tbx(const ClusterSpec& spec) {
  Observed found = running(spec, "v1.13.8", "v1.36.0");
  const auto release = std::ranges::find(found.helm.releases, "monitoring", &Release::name);
  release->values = test::addon_of(spec, "monitoring").earlier_values;
  return found;
}

TEST(EarlierValues, OfAChartAreKeptUntilItChangesForAnotherReason) {
  const ClusterSpec spec = file("", 1, "cilium, monitoring");
  const Observed found = made_by_an_earlier_tbx(spec);
  EXPECT_EQ(startable_in(make_plan(spec, found)), Ids{});
  const ClusterSpec edited = file("", 1, "cilium, {name: monitoring, values: {grafana: {replicas: 2}}}");
  Ids fields;
  const Action upgrade = test::action_in(make_plan(edited, found), "upgrade-release/monitoring");
  for (const Change& change : upgrade.changes) {
    fields.push_back(change.field);
  }
  EXPECT_EQ(fields, (Ids{"values.grafana.replicas", "values.grafana.resources.limits.memory",
                         "values.grafana.resources.requests.memory"}));
}

TEST(EarlierValues, AreNotKeptAgainstTheFile) {
  const std::string limit = "{name: monitoring, values: {grafana: {resources: {limits: {memory: 1Gi}}}}}";
  const Observed found = made_by_an_earlier_tbx(file("", 1, "cilium, monitoring"));
  EXPECT_EQ(startable_in(make_plan(file("", 1, "cilium, " + limit), found)),
            (Ids{"upgrade-release/monitoring", "await-release/monitoring"}));
}

TEST(EarlierValues, InASavedPlanStillFit) {
  const ClusterSpec spec = file("", 1, "cilium, monitoring");
  ClusterSpec planned = spec;
  for (AddonSpec& addon : planned.addons) {
    if (!addon.earlier_values.empty()) addon.values = addon.earlier_values;
  }
  const auto hinted = [](const std::string& hint) {
    RouteSpec route;
    route.host = "grafana.lab.local";
    route.password_hint = hint;
    return route;
  };
  planned.routes = {hinted("as it was worded once")};
  ClusterSpec wanted = spec;
  wanted.routes = {hinted("as it is worded now")};
  take_earlier_values(planned, wanted);
  EXPECT_EQ(to_canonical_json(wanted), to_canonical_json(planned));
}

TEST(OpenVersions, AreDecidedByASavedPlanThatSomebodyHasRead) {
  ClusterSpec planned = file("", 1, "cilium");
  planned.talos_version = "v1.12.4";
  planned.addons.front().version = "1.18.0";
  ClusterSpec open = file("", 1, "cilium");
  take_open_versions(planned, open);
  EXPECT_EQ(open.talos_version, "v1.12.4");
  EXPECT_EQ(open.addons.front().version, "1.18.0");
  ClusterSpec named = file("  talos: {version: v1.13.8}\n", 1, "{name: cilium, version: 1.19.0}");
  take_open_versions(planned, named);
  EXPECT_EQ(named.talos_version, "v1.13.8");
  EXPECT_EQ(named.addons.front().version, "1.19.0");
}

}  // namespace
}  // namespace tbx
