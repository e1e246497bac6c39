// Clusters that scripts made: tbx adopt shows them, takes them over, and gives them back. No other command touches
// them.
#include <nlohmann/json.hpp>

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class Adopt : public CommandTest {
 protected:
  static json machines() { return json::parse(expect(0, "world w.json show --format json").out).at("machines"); }
  static void edit(const std::string& from, const std::string& to) {
    write("talos-hypv/cluster.yaml", replaced(read("talos-hypv/cluster.yaml"), from, to));
  }
  /// Applies the file, and expects that nothing is left to do.
  static void apply() {
    expect(0, "apply talos-hypv/cluster.yaml --sim w.json --yes");
    expect(0, "plan talos-hypv/cluster.yaml --sim w.json --detailed-exitcode");
  }
};

TEST_F(Adopt, AnAdoptedClusterCanBeScaledUpgradedAndDestroyed) {
  expect(0, "world w.json script-made talos-hypv workers=2 --cilium");
  const CommandResult adopted = expect(0, "adopt --sim w.json --yes");
  EXPECT_TRUE(contains(adopted.out, "What tbx changes when it takes the cluster over:"));
  EXPECT_TRUE(contains(adopted.out, "no running node or pod is disturbed"));
  EXPECT_TRUE(contains(adopted.out, "tbx manages talos-hypv now. The cluster matches its file."));
  expect(0, "plan talos-hypv/cluster.yaml --sim w.json --detailed-exitcode");
  EXPECT_EQ(expect(0, "adopt --sim w.json").out, "tbx found no Talos cluster that it could take over.\n");

  edit("workers: {count: 2", "workers: {count: 3");
  apply();
  edit("talos: {version: ", "talos: {schematic: " + std::string(64, 'a') + ", version: ");
  apply();  // Talos is upgraded to another image, node by node

  // The file begins with `protect: true`: nothing is deleted until somebody takes that out and applies it.
  expect(3, "remove talos-hypv/cluster.yaml talos-hypv-worker-02 --sim w.json --yes");
  edit("  protect: true                # tbx deletes nothing of this cluster\n", "");
  apply();
  expect(0, "remove talos-hypv/cluster.yaml talos-hypv-worker-02 --sim w.json --yes");
  apply();
  EXPECT_EQ(machines().size(), 3U);
  expect(0, "destroy talos-hypv/cluster.yaml --sim w.json --yes");
  EXPECT_EQ(machines().size(), 0U);
}

TEST_F(Adopt, AnAdoptedClusterStartsWithoutATimeServer) {
  expect(0, "world w.json script-made talos-hypv workers=1");
  expect(0, "adopt --sim w.json --yes");
  expect(0, "world w.json time-servers off");
  expect(0, "stop talos-hypv/cluster.yaml --sim w.json --yes");
  expect(0, "start talos-hypv/cluster.yaml --sim w.json");
}

TEST_F(Adopt, AdoptChangesNothingWithoutConfirmation) {
  expect(0, "world w.json script-made talos-hypv workers=2 --cilium");
  const std::string before = read("w.json");
  const CommandResult shown = expect(0, "adopt --sim w.json");
  EXPECT_TRUE(contains(shown.out, "talos-hypv-worker-02  worker "));
  EXPECT_TRUE(contains(shown.out, "\n  protect: true "));
  EXPECT_TRUE(contains(shown.err, "tbx changed nothing. To take the cluster over: tbx adopt --sim w.json --yes"));
  EXPECT_EQ(read("w.json"), before);
  EXPECT_FALSE(exists("talos-hypv"));
  expect(0, "world w.json power-off talos-hypv-worker-02");
  EXPECT_TRUE(
      contains(expect(3, "adopt --sim w.json --yes").out, "the VM talos-hypv-worker-02 has the name of a node"));
}

TEST_F(Adopt, AdoptListsLeftoversOfSetupScriptsAndDeletesNone) {
  expect(0, "world w.json script-made talos-hypv control-planes=3 workers=2");
  expect(0, "world w.json delete-machine talos-hypv-worker-02");
  expect(0, "world w.json delete-machine talos-hypv-cp-03");
  const std::string before = read("w.json");
  const std::string shown = expect(3, "adopt --sim w.json --yes").out;
  EXPECT_TRUE(contains(shown, "\n  - No VM uses the disk talos-hypv-worker-02. It may still hold data from pods.\n"));
  EXPECT_TRUE(contains(shown, " etcd remove-member "));
  EXPECT_EQ(read("w.json"), before);

  expect(0, "world w.json clean-up talos-hypv");
  const std::string adopted = expect(0, "adopt --sim w.json --yes").out;
  EXPECT_TRUE(contains(adopted, "tbx manages talos-hypv now."));
  EXPECT_FALSE(contains(adopted, "left behind"));
}

TEST_F(Adopt, AdoptDoesNotDeleteANodeWhoseVmIsGone) {
  expect(0, "world w.json script-made talos-hypv workers=2");
  expect(0, "world w.json delete-machine talos-hypv-worker-02");
  expect(0, "adopt --sim w.json --yes");
  apply();
  EXPECT_TRUE(contains(expect(0, "world w.json show").out, "NotReady"));
  expect(0, "adopt --undo talos-hypv/cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(expect(0, "adopt --sim w.json").out, "Kubernetes still lists the Node talos-"));
}

TEST_F(Adopt, UndoingAnAdoptionRestoresTheVms) {
  expect(0, "world w.json script-made talos-hypv workers=1");
  const json before = machines();
  expect(0, "adopt --sim w.json --yes");
  EXPECT_TRUE(contains(expect(0, "adopt --sim w.json").out, "tbx found no Talos cluster"));
  expect(0, "adopt --undo talos-hypv/cluster.yaml --sim w.json --yes");
  EXPECT_EQ(machines(), before);
  EXPECT_TRUE(contains(expect(0, "adopt --undo talos-hypv/cluster.yaml --sim w.json --yes").out, "nothing to undo"));
  EXPECT_TRUE(contains(expect(0, "adopt --sim w.json --yes").out, "tbx manages talos-hypv now."));
}

TEST_F(Adopt, AdoptDoesNotOverwriteAnExistingClusterFile) {
  expect(0, "world w.json script-made talos-hypv");
  std::filesystem::create_directory("talos-hypv");
  write("talos-hypv/cluster.yaml", "mine");
  EXPECT_TRUE(contains(expect(1, "adopt --sim w.json --yes").err, "talos-hypv/cluster.yaml already exists"));
  EXPECT_EQ(read("talos-hypv/cluster.yaml"), "mine");
}

TEST_F(Adopt, ApplyStopAndDestroyLeaveAForeignClusterOfTheSameNameAlone) {
  write("cluster.yaml",
        "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: talos-hypv}\n"
        "spec: {controlPlane: {count: 1}, workers: {count: 3}}\n");
  expect(0, "world w.json script-made talos-hypv workers=2");
  const json before = machines();
  ASSERT_EQ(before.size(), 3U);
  EXPECT_TRUE(
      contains(expect(3, "apply cluster.yaml --sim w.json --yes").err, "tbx adopt can take over such a cluster"));
  expect(0, "stop cluster.yaml --sim w.json --yes");
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  EXPECT_EQ(machines(), before);
}

}  // namespace
}  // namespace tbx::test
