// Tests the plans for disks copied from Talos' disk image, and for the ISO of container images.
#include <algorithm>

#include <gtest/gtest.h>

#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

using test::startable_in;
using Ids = std::vector<std::string>;

constexpr const char* worker = "demo-worker-01";

/// The worker's mark says that its disk holds only the image, but the worker runs as a node of the cluster.
Observed configured_by_hand(const ClusterSpec& spec) {
  Observed found = test::converged_world(spec);
  test::disk_named(found, worker).mark.image = "v1.12.4-amd64.vhdx";
  test::disk_named(found, worker).was_booted = false;
  return found;
}

TEST(PlanImages, ADiskImageNodeConfiguredByHandIsMarkedAsBooted) {
  const ClusterSpec spec = test::small_cluster(1, 1);
  EXPECT_EQ(startable_in(make_plan(spec, configured_by_hand(spec))), Ids{"mark-booted/demo-worker-01"});
}

TEST(PlanImages, AConfiguredDiskImageNodeIsNeverSwitchedToTheIso) {
  ClusterSpec spec = test::small_cluster(1, 1);
  Observed found = configured_by_hand(spec);
  test::switch_off(found, worker);
  spec.starts_from_iso = true;
  const Ids planned = startable_in(make_plan(spec, found));
  EXPECT_EQ(std::ranges::count(planned, "change-to-iso/demo-worker-01"), 0);
  EXPECT_EQ(std::ranges::count(planned, "start-machine/demo-worker-01"), 1);
}

TEST(PlanImages, AllNewVmsSwitchToTheIsoIfOneDoesNotBootFromTheDiskImage) {
  const ClusterSpec spec = test::small_cluster(1, 1);
  Observed found = test::empty_host();
  found.host = test::converged_world(spec).host;
  found.credentials = test::converged_world(spec).credentials;
  for (Disk& disk : found.host.disks) {
    disk.mark.image = "v1.12.4-amd64.vhdx";
    disk.mark.bootstrap = BootstrapMark::none;
    disk.was_booted = false;
  }
  for (Machine& machine : found.host.machines) {
    machine.mark.bootstrap = BootstrapMark::none;
    machine.dhcp_address.clear();
    machine.addresses.clear();
  }
  found.host.machines.front().is_silent = true;
  const Ids planned = startable_in(make_plan(spec, found));
  EXPECT_EQ(std::ranges::count(planned, "change-to-iso/demo-cp-01"), 1);
  EXPECT_EQ(std::ranges::count(planned, "change-to-iso/demo-worker-01"), 1) << "they have the same image";
}

constexpr const char* cache = "images-demo-0a1b2c3d";
constexpr const char* cache_switch = "machine.features.imageCache.localEnabled";

Observed host_with_image_cache() {
  Observed found = test::empty_host();
  found.host.images = {cache};
  return found;
}

/// A cluster whose Talos version can unmount the ISO of container images.
ClusterSpec cluster_with_medium(std::string_view addons = "") {
  ClusterSpec spec = test::small_cluster(1, 1, addons);
  spec.talos_version = "v1.13.6";
  return spec;
}

TEST(PlanImages, NewVmsUseTheImageCacheIsoUntilAddonsAreReady) {
  const ClusterSpec spec = cluster_with_medium("cilium");
  const Plan plan = make_plan(spec, host_with_image_cache());
  EXPECT_EQ(std::get<CreateMachine>(test::action_in(plan, "create-machine/demo-worker-01").op).image_cache, cache);
  const auto& config = std::get<ApplyConfig>(test::action_in(plan, "apply-config/demo-worker-01").op).config;
  EXPECT_TRUE(config.contains(cache_switch));
  EXPECT_TRUE(test::waits_for(plan, "stop-image-cache/demo-worker-01", "await-release/cilium"));
  EXPECT_TRUE(test::waits_for(plan, "stop-image-cache/demo-worker-01", "pull-images/demo-worker-01"))
      << "pods that move there later may find no network";
  EXPECT_TRUE(test::waits_for(plan, "eject-images/demo-worker-01", "stop-image-cache/demo-worker-01"))
      << "at a start without the medium Talos would wait for it";
}

TEST(PlanImages, AVmThatBootsFromTheTalosIsoGetsNoImageCache) {
  ClusterSpec spec = test::small_cluster(1, 1);
  spec.starts_from_iso = true;
  const Plan plan = make_plan(spec, host_with_image_cache());
  EXPECT_EQ(std::get<CreateMachine>(test::action_in(plan, "create-machine/demo-cp-01").op).image_cache, "")
      << "Talos looks at one medium only";
  EXPECT_FALSE(test::can_start(plan, "eject-images/demo-cp-01"));
  EXPECT_EQ(startable_in(make_fetch_plan(spec, test::empty_host())), Ids{"download-image/v1.12.4-amd64"});
}

TEST(PlanImages, ANodeWithItsOwnImageCacheGetsNoneFromTbx) {
  ClusterSpec spec = test::small_cluster(1, 0);
  spec.nodes.front().patches = {R"({"machine": {"features": {"imageCache": {"localEnabled": true}}}})"};
  const Plan plan = make_plan(spec, host_with_image_cache());
  EXPECT_EQ(std::get<CreateMachine>(test::action_in(plan, "create-machine/demo-cp-01").op).image_cache, "");
}

TEST(PlanImages, TheImageCacheIsNotEjectedIfTalosWouldHangWithoutIt) {
  ClusterSpec spec = cluster_with_medium();
  for (const char* version : {"v1.12.12", "v1.13.5"}) {
    spec.talos_version = version;
    EXPECT_FALSE(test::can_start(make_plan(spec, host_with_image_cache()), "eject-images/demo-worker-01")) << version;
    Observed found = test::converged_world(spec);
    test::machine_named(found, worker).image_cache = cache;
    found.talos[worker].config[cache_switch] = "true";
    EXPECT_EQ(startable_in(make_plan(spec, found)), Ids{}) << version;
  }
}

TEST(PlanImages, AnImageCacheIsoLeftByAnEarlierApplyIsEjected) {
  const ClusterSpec spec = cluster_with_medium();
  Observed found = test::converged_world(spec);
  test::machine_named(found, worker).image_cache = cache;
  found.talos[worker].config[cache_switch] = "true";
  EXPECT_EQ(startable_in(make_plan(spec, found)),
            (Ids{"pull-images/demo-worker-01", "stop-image-cache/demo-worker-01", "eject-images/demo-worker-01"}));
  found.talos[worker].config.erase(cache_switch);
  EXPECT_EQ(startable_in(make_plan(spec, found)), Ids{"eject-images/demo-worker-01"});
}

TEST(PlanImages, ANodeThatWaitsForAMissingImageCacheGetsANewConfig) {
  const ClusterSpec spec = test::small_cluster(1, 1);
  Observed found = test::converged_world(spec);
  found.talos[worker].config[cache_switch] = "true";
  found.talos[worker].stage = TalosStage::booting;
  EXPECT_EQ(startable_in(make_plan(spec, found)), Ids{"apply-config/demo-worker-01"});
}

TEST(PlanImages, FetchDownloadsOnlyMissingImages) {
  const ClusterSpec spec = test::small_cluster(1, 1, "cilium");
  Observed found = test::empty_host();
  const Plan plan = make_fetch_plan(spec, found);
  EXPECT_EQ(startable_in(plan), (Ids{"download-image/v1.12.4-amd64.vhdx", "fetch-images/demo"}));
  const std::string made = std::get<FetchImages>(test::action_in(plan, "fetch-images/demo").op).image_cache;
  found.host.images = {made, "v1.12.4-amd64.vhdx"};
  EXPECT_TRUE(make_fetch_plan(spec, found).converged());
  const ClusterSpec edited = test::small_cluster(1, 1, "cilium, metallb");
  EXPECT_EQ(startable_in(make_fetch_plan(edited, found)), Ids{"fetch-images/demo"});
  EXPECT_EQ(
      std::get<CreateMachine>(test::action_in(make_plan(edited, found), "create-machine/demo-cp-01").op).image_cache,
      made)
      << "most of what it needs is on that medium";
}

}  // namespace
}  // namespace tbx
