// Tests what tbx knows about etcd's data, and that it bootstraps etcd only once.
#include "engine/rules/bootstrap_rules.h"

#include <gtest/gtest.h>

#include "engine/rules/policy.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

using test::disk_named;
using test::machine_named;

constexpr const char* first = "demo-cp-01";
constexpr const char* second = "demo-cp-02";

/// Three control planes and a worker that run with their configs. Talos reports that they have no etcd data yet.
Observed before_the_bootstrap() {
  Observed found = test::converged_world(test::small_cluster(3, 1));
  found.etcd = {};
  found.etcd.presence = Presence::absent;
  for (Machine& machine : found.host.machines) machine.mark.bootstrap = BootstrapMark::none;
  for (Disk& disk : found.host.disks) disk.mark.bootstrap = BootstrapMark::none;
  for (auto& [node, talos] : found.talos) talos.etcd_data = Presence::absent;
  return found;
}

EtcdPhase phase_of(const Observed& found) {
  const ClusterSpec wanted = test::small_cluster(3, 1);
  return etcd_phase(Ownership(wanted, found));
}

/// The second control plane does not tell whether it has etcd's data.
Observed while_the_second_says_nothing() {
  Observed found = before_the_bootstrap();
  found.talos[second] = {};
  return found;
}

TEST(EtcdPhase, EtcdCountsAsNeverBootstrappedIfNoControlPlaneHasData) {
  EXPECT_EQ(phase_of(before_the_bootstrap()), EtcdPhase::never_bootstrapped);
}

TEST(EtcdPhase, AnUnreachableWorkerDoesNotAffectTheEtcdBootstrapState) {
  Observed found = before_the_bootstrap();
  found.talos["demo-worker-01"] = {};
  EXPECT_EQ(phase_of(found), EtcdPhase::never_bootstrapped);
}

TEST(EtcdPhase, TheDiskOfAnUnlistedControlPlaneMakesTheEtcdStateUnknown) {
  Observed found = before_the_bootstrap();
  Disk disk = disk_named(found, second);
  disk.node = disk.mark.node = "demo-cp-04";
  found.host.disks.insert(found.host.disks.begin() + 3, disk);
  EXPECT_EQ(phase_of(found), EtcdPhase::unknown);
}

TEST(EtcdPhase, TheEtcdStateIsUnknownWhileABootedControlPlaneIsUnreachable) {
  Observed found = while_the_second_says_nothing();
  EXPECT_EQ(phase_of(found), EtcdPhase::unknown);
  disk_named(found, second).was_booted = false;
  EXPECT_EQ(phase_of(found), EtcdPhase::never_bootstrapped) << "a disk that was never started is empty";
}

TEST(EtcdPhase, AForeignDiskDoesNotCountAsEtcdData) {
  Observed found = while_the_second_says_nothing();
  disk_named(found, second).mark = {};
  EXPECT_EQ(phase_of(found), EtcdPhase::never_bootstrapped);
}

TEST(EtcdPhase, AControlPlaneInMaintenanceModeCountsAsHavingNoEtcdData) {
  Observed found = while_the_second_says_nothing();
  TalosNode& talos = found.talos[second];
  talos.presence = Presence::present;
  talos.stage = TalosStage::maintenance;
  EXPECT_EQ(phase_of(found), EtcdPhase::never_bootstrapped);
  talos.presence = Presence::unknown;
  EXPECT_EQ(phase_of(found), EtcdPhase::unknown);
  talos.presence = Presence::present;
  talos.stage = TalosStage::booting;
  EXPECT_EQ(phase_of(found), EtcdPhase::unknown);
  talos.stage = TalosStage::maintenance;
  disk_named(found, second).mark.bootstrap = BootstrapMark::bootstrapping;
  EXPECT_EQ(phase_of(found), EtcdPhase::unknown) << "it had a config once";
  std::erase_if(found.host.disks, [](const Disk& disk) { return disk.node == second; });
  EXPECT_EQ(phase_of(found), EtcdPhase::never_bootstrapped);
}

TEST(EtcdPhase, EtcdCountsAsStoppedIfAControlPlaneMarkedAsBootstrappingIsOff) {
  for (const bool on_disk : {true, false}) {
    Observed found = while_the_second_says_nothing();
    Mark& mark = on_disk ? disk_named(found, second).mark : machine_named(found, second).mark;
    mark.bootstrap = BootstrapMark::bootstrapping;
    EXPECT_EQ(phase_of(found), EtcdPhase::unknown) << "it runs, and will say so itself";
    machine_named(found, second).power = Power::off;
    EXPECT_EQ(phase_of(found), EtcdPhase::asleep);
  }
  Observed found = while_the_second_says_nothing();
  std::erase_if(found.host.machines, [](const Machine& machine) { return machine.name == second; });
  EXPECT_EQ(phase_of(found), EtcdPhase::unknown) << "nothing speaks of data on the disk that is left";
}

TEST(Bootstrap, OneMarkOnAVmOrADiskShowsThatEtcdWasBootstrapped) {
  const ClusterSpec wanted = test::small_cluster(3, 1);
  Observed on_machine = before_the_bootstrap();
  machine_named(on_machine, second).mark.bootstrap = BootstrapMark::bootstrapped;
  Observed on_disk = before_the_bootstrap();
  disk_named(on_disk, second).mark.bootstrap = BootstrapMark::bootstrapped;
  EXPECT_TRUE(any_mark_bootstrapped(Ownership(wanted, on_machine)));
  EXPECT_TRUE(any_mark_bootstrapped(Ownership(wanted, on_disk)));
  EXPECT_FALSE(any_mark_bootstrapped(Ownership(wanted, before_the_bootstrap())));
  EXPECT_EQ(phase_of(on_disk), EtcdPhase::lost);
}

/// The rule that refuses a bootstrap on this node; empty if none does.
std::string rule_on_bootstrap(const Observed& found, const char* node) {
  const Verdict verdict = refuse(BootstrapEtcd{node}, test::small_cluster(3, 1), found, Purpose::converge);
  return verdict ? verdict->rule : "";
}

TEST(Bootstrap, OnlyTheFirstControlPlaneMayBootstrapEtcd) {
  Observed found = before_the_bootstrap();
  EXPECT_EQ(rule_on_bootstrap(found, first), "");
  EXPECT_EQ(rule_on_bootstrap(found, second), "bootstrap-once");
  found.talos[first].etcd_data = Presence::present;
  EXPECT_EQ(rule_on_bootstrap(found, first), "") << "it begins there, and is asked for again";
  found.talos[first] = {};
  EXPECT_EQ(rule_on_bootstrap(found, first), "");
}

TEST(Bootstrap, EtcdIsNotBootstrappedUntilTheOtherControlPlanesReportNoData) {
  Observed found = while_the_second_says_nothing();
  EXPECT_EQ(rule_on_bootstrap(found, first), "unknown-is-not-absent");
  found = before_the_bootstrap();
  found.talos[second].etcd_data = Presence::present;
  EXPECT_EQ(rule_on_bootstrap(found, first), "bootstrap-once");
}

TEST(Bootstrap, AnInterruptedEtcdBootstrapResumesOnTheSameNode) {
  Observed found = before_the_bootstrap();
  machine_named(found, second).mark.bootstrap = BootstrapMark::bootstrapping;
  EXPECT_EQ(rule_on_bootstrap(found, second), "");
  EXPECT_EQ(rule_on_bootstrap(found, first), "bootstrap-once");
}

}  // namespace
}  // namespace tbx
