// Tests the plans that stop a whole cluster and wake it again, and other plans while it is asleep.
#include <algorithm>

#include <gtest/gtest.h>

#include "engine/plan/plan.h"
#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

using test::converged_world;
using test::machine_named;
using test::refused_in;
using test::small_cluster;
using test::startable_in;
using test::waits_for;

using Lines = std::vector<std::string>;

constexpr const char* with_dashboards = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: demo}
spec:
  workers: {count: 1}
  addons: [cilium, metallb, traefik, monitoring]
  routes: {grafana.talos.local: grafana}
)";

Lines sorted(Lines lines) {
  std::ranges::sort(lines);
  return lines;
}

TEST(SleepPlan, StopMarksTheClusterThenShutsDownWorkersThenControlPlanes) {
  const ClusterSpec spec = small_cluster(3, 1);
  const Plan plan = make_sleep_plan(spec, converged_world(spec));
  EXPECT_EQ(sorted(startable_in(plan)), (Lines{"mark-asleep/demo", "stop-machine/demo-cp-01", "stop-machine/demo-cp-02",
                                               "stop-machine/demo-cp-03", "stop-machine/demo-worker-01"}));
  EXPECT_TRUE(waits_for(plan, "stop-machine/demo-worker-01", "mark-asleep/demo"));
  EXPECT_TRUE(waits_for(plan, "stop-machine/demo-cp-01", "stop-machine/demo-worker-01"));
  EXPECT_FALSE(waits_for(plan, "stop-machine/demo-cp-02", "stop-machine/demo-cp-01")) << "no quorum is kept";
}

struct Evening {
  const char* what;
  void (*happens)(Observed& found);
  Lines planned;
  Lines refused = {};
};

TEST(SleepPlan, StopPlansOnlyTheStepsThatTheClusterStillNeeds) {
  const std::vector<Evening> evenings{
      {"all of it is asleep", test::put_to_sleep, {}},
      {"a stop was cut off before all were marked",
       [](Observed& found) { machine_named(found, "demo-cp-01").mark.is_asleep = true; },
       {"mark-asleep/demo", "stop-machine/demo-cp-01", "stop-machine/demo-worker-01"}},
      {"somebody started a VM of a cluster that is asleep",
       [](Observed& found) {
         test::put_to_sleep(found);
         machine_named(found, "demo-worker-01").power = Power::running;
       },
       {"stop-machine/demo-worker-01"}},
      {"somebody turned all VMs off",
       [](Observed& found) {
         test::put_to_sleep(found);
         for (Machine& machine : found.host.machines) machine.mark.is_asleep = false;
       },
       {"mark-asleep/demo"}},
      {"a saved VM takes no memory",
       [](Observed& found) { machine_named(found, "demo-worker-01").power = Power::saved; },
       {"mark-asleep/demo", "stop-machine/demo-cp-01"}},
      {"a VM that starts can't say yet what it is doing",
       [](Observed& found) { found.talos["demo-worker-01"].stage = TalosStage::unreachable; },
       {"await-address/demo-worker-01"}},
      {"a control plane joins etcd",
       [](Observed& found) {
         found.etcd.members.push_back({.id = "7", .node = "demo-cp-02", .healthy = true, .learner = true});
       },
       {},
       {"mark-asleep/demo unfinished-change"}},
      {"Talos is upgraded",
       [](Observed& found) { found.talos["demo-cp-01"].stage = TalosStage::upgrading; },
       {},
       {"mark-asleep/demo unfinished-change"}},
      {"there are no secrets to tell whose the cluster is",
       [](Observed& found) { found.credentials = test::empty_host().credentials; },
       {},
       {"generate-secrets/demo secrets-lost"}},
  };
  for (const Evening& evening : evenings) {
    const ClusterSpec spec = small_cluster(1, 1);
    Observed found = converged_world(spec);
    evening.happens(found);
    const Plan plan = make_sleep_plan(spec, found);
    EXPECT_EQ(sorted(startable_in(plan)), evening.planned) << evening.what;
    EXPECT_EQ(refused_in(plan), evening.refused) << evening.what;
  }
}

TEST(SleepPlan, StopWaitsForEtcdOnlyIfItCanReachAQuorum) {
  const ClusterSpec spec = small_cluster(3, 0);
  Observed found = converged_world(spec);
  found.etcd = {};
  for (auto& [node, talos] : found.talos) talos.stage = TalosStage::booting;
  EXPECT_EQ(sorted(startable_in(make_sleep_plan(spec, found))),
            (Lines{"await-talos/demo-cp-01", "await-talos/demo-cp-02", "await-talos/demo-cp-03"}));
  // A start was cut off.
  test::switch_off(found, "demo-cp-02");
  test::switch_off(found, "demo-cp-03");
  EXPECT_EQ(sorted(startable_in(make_sleep_plan(spec, found))), (Lines{"mark-asleep/demo", "stop-machine/demo-cp-01"}));
}

TEST(SleepPlan, ApplyPlansNothingForAStoppedCluster) {
  Observed found = converged_world(small_cluster(3, 1));
  test::put_to_sleep(found);
  for (const ClusterSpec& edited : {small_cluster(3, 1), small_cluster(1, 4, "cilium")}) {
    const Plan plan = make_plan(edited, found);
    EXPECT_TRUE(plan.converged() && plan.is_of_sleeper());
  }
  EXPECT_FALSE(make_destroy_plan(small_cluster(3, 1), found).converged()) << "destroy works as ever";
}

TEST(WakePlan, StartBootsControlPlanesFirstAndWaitsForAllNodes) {
  const ClusterSpec spec = small_cluster(1, 1);
  Observed found = converged_world(spec);
  test::put_to_sleep(found);
  const Plan plan = make_wake_plan(spec, found);
  EXPECT_EQ(sorted(startable_in(plan)),
            (Lines{"await-address/demo-cp-01", "await-address/demo-worker-01", "await-api/demo",
                   "await-etcd-member/demo-cp-01", "await-node/demo-cp-01", "await-node/demo-worker-01",
                   "await-talos/demo-cp-01", "await-talos/demo-worker-01", "mark-awake/demo",
                   "start-machine/demo-cp-01", "start-machine/demo-worker-01"}));
  EXPECT_TRUE(waits_for(plan, "start-machine/demo-cp-01", "mark-awake/demo"));
  EXPECT_TRUE(waits_for(plan, "start-machine/demo-worker-01", "start-machine/demo-cp-01"));
  EXPECT_TRUE(waits_for(plan, "await-node/demo-worker-01", "await-api/demo"));
}

struct Morning {
  const char* what;
  void (*happened)(Observed& found);
  Lines planned;
};

TEST(WakePlan, StartPlansOnlyTheStepsThatBringTheClusterBackUp) {
  const std::vector<Morning> mornings{
      {"all of it works", [](Observed&) {}, {}},
      {"a VM is off",
       [](Observed& found) { machine_named(found, "demo-worker-01").power = Power::off; },
       {"await-address/demo-worker-01", "await-node/demo-worker-01", "await-talos/demo-worker-01",
        "start-machine/demo-worker-01"}},
      {"a VM is gone, and its disk is there",
       [](Observed& found) { test::lose_machine(found, "demo-worker-01", false); },
       {"await-address/demo-worker-01", "await-node/demo-worker-01", "await-talos/demo-worker-01",
        "create-machine/demo-worker-01", "start-machine/demo-worker-01"}},
      {"somebody deleted a VM, and a start was killed while it made that anew",
       [](Observed& found) {
         Machine& half_made = machine_named(found, "demo-worker-01");
         half_made.power = Power::off;
         half_made.mark.bios_guid.clear();
       },
       {"await-address/demo-worker-01", "await-node/demo-worker-01", "await-talos/demo-worker-01",
        "create-machine/demo-worker-01", "start-machine/demo-worker-01"}},
      {"a VM is gone with its disk", [](Observed& found) { test::lose_machine(found, "demo-worker-01", true); }, {}},
      {"Windows restarted, and its switch has another subnet",
       [](Observed& found) {
         found.host.switch_subnet = "172.29.16.0/20";
         found.host.switch_gateway = "172.29.16.1";
         machine_named(found, "demo-cp-01").dhcp_address = "172.29.17.11";
         machine_named(found, "demo-worker-01").dhcp_address = "172.29.17.12";
         found.access.probes.front() = {"grafana.talos.local", false, "timed out"};
       },
       {"apply-address-pool/metallb", "await-route/grafana.talos.local", "write-hosts/demo", "write-kubeconfig/demo",
        "write-talosconfig/demo"}},
      {"after long holidays, the credentials are about to expire",
       [](Observed& found) {
         found.credentials.talosconfig_expires_soon = found.credentials.kubeconfig_expires_soon = true;
       },
       {"write-kubeconfig/demo", "write-talosconfig/demo"}},
      {"the pods of the dashboards start",
       [](Observed& found) {
         for (Release& release : found.helm.releases) release.ready = Presence::absent;
       },
       {"await-release/metallb", "await-release/monitoring", "await-release/traefik"}},
  };
  for (const Morning& morning : mornings) {
    const ClusterSpec spec = test::spec_from(with_dashboards);
    Observed found = converged_world(spec);
    morning.happened(found);
    EXPECT_EQ(sorted(startable_in(make_wake_plan(spec, found))), morning.planned) << morning.what;
  }
}

TEST(WakePlan, TheStartPlanIgnoresClusterFileEdits) {
  const Observed found = converged_world(test::spec_from(with_dashboards));
  const ClusterSpec edited = test::spec_from(R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: demo}
spec:
  controlPlane: {count: 3, memory: 8Gi}
  workers: {count: 0}
  addons: [cilium, metallb, traefik]
  routes: {hubble.talos.local: hubble}
)");
  EXPECT_GT(make_plan(edited, found).actions.size(), 10U);
  EXPECT_TRUE(make_wake_plan(edited, found).converged());
}

}  // namespace
}  // namespace tbx
