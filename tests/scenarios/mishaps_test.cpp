// An edit and a mishap come together: the next apply repairs the cluster, or refuses and says what to do.
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

class Mishap : public CommandTest {
 protected:
  /// Writes the cluster file with these keys below `spec`.
  void name(const std::string& keys) {
    write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  " + keys + "\n");
  }
  void make(const std::string& keys) {
    name(keys);
    apply(0);
  }
  CommandResult apply(int code, const std::string& more = "") {
    return expect(code, "apply cluster.yaml --yes --sim w.json" + more);
  }
  void world(const std::string& words) { expect(0, "world w.json " + words); }
  std::size_t snapshots() const {
    const std::filesystem::path folder = "w.json.out/lab/snapshots";
    return exists(folder.string())
               ? static_cast<std::size_t>(std::distance(std::filesystem::directory_iterator(folder), {}))
               : 0;
  }
};

TEST_F(Mishap, AFailedDiskRecreationDoesNotLetEtcdBootstrapTwice) {
  make("controlPlane: {count: 1}");
  world("delete-disk lab-cp-01");
  world("fail-next create-disk");
  apply(1);
  EXPECT_TRUE(contains(apply(3).err, "(etcd-lost)")) << "the mark of the VM was the last to tell";
}

TEST_F(Mishap, ADiskUnderAFormerHypervPathIsNotDeleted) {
  make("workers: {count: 2}");
  name("{workers: {count: 1}, hyperv: {path: 'D:\\vm'}}");
  EXPECT_TRUE(contains(apply(3).err, "change hyperv.path back"));
  EXPECT_TRUE(contains(read("w.json"), "\\\\lab-worker-02.vhdx"));
  name("workers: {count: 1}");
  apply(0);
}

TEST_F(Mishap, AReplacedWorkerGetsAFreshDiskEvenIfTheFirstDeletionFails) {
  make("workers: {count: 1}");
  world("fail-next delete-disk");
  EXPECT_TRUE(contains(apply(0, " --replace lab-worker-01 --events e.jsonl").out, "lab"));
  EXPECT_TRUE(contains(read("e.jsonl"), "create-disk/lab-worker-01"));
  world("delete-machine lab-worker-01");
  EXPECT_TRUE(contains(apply(0, " --replace lab-worker-01").out, "DATA LOSS"));
  world("delete-machine lab-worker-01");
  EXPECT_FALSE(contains(apply(0).out, "DATA LOSS")) << "volumes of pods are on it";
}

TEST_F(Mishap, ApplyStartsTheStoppedOneOfTwoControlPlanes) {
  make("controlPlane: {count: 2}");
  world("power-off lab-cp-02");
  apply(0);
}

TEST_F(Mishap, OneApplyUpgradesAndAddsASecondControlPlane) {
  make("{talos: {version: v1.12.12}, kubernetes: {version: v1.34.12}}");
  name("{talos: {version: v1.13.12}, kubernetes: {version: v1.36.6}, controlPlane: {count: 2}}");
  apply(0);
}

TEST_F(Mishap, AControlPlaneWhoseEtcdMemberWasRemovedNeedsReplacing) {
  make("controlPlane: {count: 3}");
  world("delete-machine lab-cp-01");
  world("at 7.3 power-off lab-cp-02");
  EXPECT_TRUE(contains(apply(3).err, "Replace the node: tbx apply FILE --replace lab-cp-01"));
  apply(0, " --replace lab-cp-01");
}

TEST_F(Mishap, ApplyAdvisesRecoveringEtcdFromTheDisksOfUnlistedControlPlanes) {
  make("controlPlane: {count: 3}");
  for (const char* node : {"lab-cp-01", "lab-cp-02", "lab-cp-03"}) world(std::string("delete-machine ") + node);
  name("controlPlane: {count: 1}");
  const std::string told = apply(3).err;
  EXPECT_TRUE(contains(told,
                       "The disks of lab-cp-02, lab-cp-03 still hold etcd's data. To recover the cluster from that "
                       "data: 1. add these nodes to the file again"));
  EXPECT_FALSE(contains(told, "wipe"));
  make("controlPlane: {count: 3}");
}

TEST_F(Mishap, ApplyReportsARenamedControlPlaneVmInsteadOfCreatingAnother) {
  make("controlPlane: {nodes: [1]}");
  world("rename-machine lab-cp-01 old-server");
  name("controlPlane: {nodes: [2]}");
  EXPECT_TRUE(contains(apply(3).err, "Rename-VM -NewName lab-cp-01"));
  EXPECT_FALSE(contains(read("w.json"), "lab-cp-02")) << "nothing was made";
}

TEST_F(Mishap, ARefusedUpgradeTakesNoEtcdSnapshots) {
  make("{talos: {version: v1.12.12}, kubernetes: {version: v1.34.12}, controlPlane: {count: 2}, workers: {count: 1}}");
  name("{talos: {version: v1.13.12}, kubernetes: {version: v1.34.12}, controlPlane: {count: 2}, workers: {count: 1}}");
  const std::size_t before = snapshots();
  apply(3);
  EXPECT_EQ(snapshots(), before);
}

TEST_F(Mishap, AKubernetesUpgradeByTwoMinorVersionsSurvivesADeletedNode) {
  make("{talos: {version: v1.14.8}, kubernetes: {version: v1.35.10}, controlPlane: {count: 3}}");
  name("{talos: {version: v1.14.8}, kubernetes: {version: v1.37.4}, controlPlane: {count: 3}}");
  world("at 40 delete-node lab-cp-02");
  apply(0);
}

TEST_F(Mishap, ARefusedNamespaceChangeLeavesTheAddonsRouteWorking) {
  const std::string rest = "}], routes: {g.lab.local: grafana}}";
  make("{workers: {count: 1}, addons: [cilium, metallb, traefik, {name: monitoring" + rest);
  name("{workers: {count: 1}, addons: [cilium, metallb, traefik, {name: monitoring, namespace: observability" + rest);
  EXPECT_TRUE(contains(apply(3).err, "(no-change-yet)"));
  EXPECT_TRUE(contains(expect(3, "drift cluster.yaml --sim w.json").out, "no-change-yet"));
  EXPECT_TRUE(contains(expect(0, "status cluster.yaml --sim w.json").out, "http://g.lab.local/  answers (HTTP 200)"));
}

}  // namespace
}  // namespace tbx::test
