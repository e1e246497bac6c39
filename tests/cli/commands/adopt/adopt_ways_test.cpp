// Scripts make clusters in many shapes. tbx takes each over as it is, then adds, upgrades and removes nodes, and
// touches nothing that belongs to somebody else.
#include <algorithm>
#include <filesystem>

#include <nlohmann/json.hpp>

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

using nlohmann::json;

struct Way {
  const char* what;
  const char* made;     ///< arguments of tbx world script-made; ~ stands for a space in a VM's name
  const char* in_file;  ///< a part of the cluster file that tbx writes
  const char* new_worker;
};

const std::vector<Way> ways{
    {"VMs with names of their own", "control-planes=talos-cp-1,talos-cp-2,talos-cp-3 workers=k8s-worker-a,K8S~Worker~B",
     "workers: {count: 2, ", "lab-worker-03"},
    {"VMs that were counted from five on", "control-planes=master workers=node5,node7 --cilium",
     "workers: {nodes: [5, 7], ", "lab-worker-08"},
    {"Flannel and kube-proxy", "workers=2", "# pods use Flannel and kube-proxy", "lab-worker-03"},
    {"Cilium, and an ingress behind MetalLB", "workers=2 --cilium --traefik",
     "- cluster: {network: {cni: {name: none}}, proxy: {disabled: true}}", "lab-worker-03"},
    {"an ingress at a port of the nodes", "workers=2 --cilium --node-port", "network: {nodeSubnet: none}",
     "lab-worker-03"},
    {"the same with Flannel", "workers=old-one,old-two --node-port", "# pods use Flannel", "lab-worker-03"},
};

class AdoptWays : public CommandTest {
 protected:
  static std::string file() { return "lab/cluster.yaml"; }
  static void edit(const std::string& from, const std::string& to) { write(file(), replaced(read(file()), from, to)); }
  static void make(const std::string& words) {
    expect(0, "world w.json script-made lab " + words);
    std::string world = read("w.json");
    std::ranges::replace(world, '~', ' ');
    write("w.json", world);
  }
  /// Applies the file, and expects that nothing is left to do.
  static void apply() {
    expect(0, "apply lab/cluster.yaml --sim w.json --yes");
    expect(0, "plan lab/cluster.yaml --sim w.json --detailed-exitcode");
  }
  /// Returns the VMs and disks of the host.
  static json things() { return json::parse(expect(0, "world w.json show --format json").out); }
  /// Returns the part of `tbx world show` that lists the releases and the hosts file.
  static std::string installed() {
    const std::string world = expect(0, "world w.json show").out;
    return world.substr(std::min(world.size(), world.find("releases of lab")));
  }
  static void live_with(const Way& way);
};

void AdoptWays::live_with(const Way& way) {
  make(way.made);
  const json before = things();
  const CommandResult adopted = expect(0, "adopt --sim w.json --yes");
  EXPECT_TRUE(contains(adopted.out, "no running node or pod is disturbed"));
  expect(0, "plan lab/cluster.yaml --sim w.json --detailed-exitcode");
  EXPECT_TRUE(contains(read(file()), way.in_file));
  expect(0, "adopt --undo lab/cluster.yaml --sim w.json --yes");
  EXPECT_EQ(things(), before) << "with the names that the VMs had";
  expect(0, "adopt --sim w.json --yes");
  expect(0, "world w.json script-made other workers=k8s-worker-z");  // its disks lie beside those of lab
  apply();
  // Several control planes would lose etcd's quorum when their addresses change, even without tbx.
  if (!contains(way.made, "control-planes=talos")) {
    expect(0, "world w.json readdress");
    apply();
  }
  const std::string kept = installed();

  expect(0, "scale lab/cluster.yaml worker=3");
  apply();
  EXPECT_TRUE(contains(things().dump(), way.new_worker));
  edit("talos: {version: ", "talos: {schematic: " + std::string(64, 'a') + ", version: ");
  apply();
  edit("  protect: true                # tbx deletes nothing of this cluster\n", "");
  apply();
  const std::string first = contains(read(file()), "5, 7") ? "lab-worker-05" : "lab-worker-02";
  expect(0, "remove lab/cluster.yaml " + first + " --sim w.json --yes");
  apply();
  EXPECT_EQ(installed(), kept) << "the charts of the scripts";
  expect(0, "destroy lab/cluster.yaml --sim w.json --yes");
  const json left = things();
  EXPECT_EQ(left.at("machines").size(), 2U);
  EXPECT_EQ(left.at("disks").size(), 2U);
  EXPECT_FALSE(contains(left.dump(), "lab-"));
}

TEST_F(AdoptWays, EachKindOfScriptMadeClusterCanBeAdoptedAndManaged) {
  for (const Way& way : ways) {
    SCOPED_TRACE(way.what);
    live_with(way);
    std::filesystem::remove_all("lab");
    std::filesystem::remove_all("w.json");
    std::filesystem::remove_all("w.json.out");
  }
}

TEST_F(AdoptWays, StatusShowsTheVmNameOfAnAdoptedNode) {
  make("workers=K8S~Worker,lab-worker-02");
  expect(0, "adopt --sim w.json --yes");
  const std::string status = expect(0, "status lab/cluster.yaml --details --sim w.json").out;
  EXPECT_TRUE(contains(status, "lab-worker-01 (VM K8S Worker)  running"));
  EXPECT_TRUE(contains(status, "lab-worker-02                  running"));
}

TEST_F(AdoptWays, ReplacingAnAdoptedNodeDeletesOnlyItsOwnVmAndDisk) {
  make("workers=k8s-a,k8s-b");
  EXPECT_TRUE(contains(expect(0, "adopt --sim w.json --yes").err, "tbx plan lab/cluster.yaml --replace NODE"));
  edit("protect: true", "protect: false");
  apply();
  expect(0, "apply lab/cluster.yaml --replace lab-worker-01 --sim w.json --yes");
  apply();
  EXPECT_FALSE(contains(things().dump(), "k8s-a")) << "neither its VM nor its disk";
  EXPECT_TRUE(contains(things().dump(), "k8s-b"));
}

TEST_F(AdoptWays, WorldScriptMadeRejectsEmptyOrDuplicateVmNames) {
  for (const char* names : {"workers=a,a", "workers=a,,b", "workers=", "control-planes=0"}) {
    expect(1, std::string("world w.json script-made lab ") + names);
  }
}

TEST_F(AdoptWays, AnAdoptedClusterNeverGetsASecondPodNetwork) {
  make("workers=1");
  expect(0, "adopt --sim w.json --yes");
  apply();
  write(file(), read(file()) + "  addons: [cilium]\n");
  EXPECT_TRUE(contains(expect(3, "apply lab/cluster.yaml --sim w.json --yes").err, "Only a new cluster can use it"));
  edit("  addons: [cilium]\n", "");
  expect(0, "plan lab/cluster.yaml --sim w.json --detailed-exitcode");

  std::filesystem::remove_all("lab");
  std::filesystem::remove_all("w.json");
  std::filesystem::remove_all("w.json.out");
  make("workers=0 --cilium");
  expect(0, "adopt --sim w.json --yes");
  apply();
  const std::string whole = read(file());
  write(file(), whole.substr(0, whole.find("  patches:")));
  EXPECT_TRUE(contains(expect(3, "apply lab/cluster.yaml --sim w.json --yes").err,
                       "would make Talos install a second pod network"));
  write(file(), whole);
  expect(0, "plan lab/cluster.yaml --sim w.json --detailed-exitcode");
}

}  // namespace
}  // namespace tbx::test
