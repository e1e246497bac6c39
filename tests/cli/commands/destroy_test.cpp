// Destroy names what goes, asks for the cluster's name, and leaves nothing behind.
#include <filesystem>

#include <nlohmann/json.hpp>

#include "tests/support/command_line.h"
#include "tests/support/texts/with_slashes.h"

namespace tbx::test {
namespace {

class Destroy : public CommandTest {
 protected:
  Destroy() {
    expect(0, "init");
    expect(0, "apply cluster.yaml --sim w.json --yes");
  }

  static void expect_nothing_left() {
    EXPECT_FALSE(exists("w.json.out/talos-hypv"));
    const std::string world = expect(0, "world w.json show").out;
    EXPECT_EQ(world.find("talos-hypv"), std::string::npos) << world;
    EXPECT_TRUE(contains(expect(0, "destroy cluster.yaml --sim w.json").out,
                         "There is no cluster talos-hypv, so there is nothing to delete."));
  }
};

TEST_F(Destroy, LeavesNothing) {
  const CommandResult result = expect(0, "destroy cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(result.out, "talos-hypv-worker-01"));
  EXPECT_TRUE(contains(with_slashes(result.out), "w.json.out/talos-hypv/kubeconfig"));
  EXPECT_EQ(result.out.find("can't tell whether the cluster is yours"), std::string::npos)
      << "its secrets tell that it is the one";
  EXPECT_TRUE(contains(result.out, "tbx checked again: nothing of cluster talos-hypv is left"));
  expect_nothing_left();
}

TEST_F(Destroy, SaysThatAClusterWithOtherSecretsRunsOn) {
  const std::string earlier = read("w.json.out/talos-hypv/secrets.yaml");
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  expect(0, "apply cluster.yaml --sim w.json --yes");
  const std::string its_own = read("w.json.out/talos-hypv/secrets.yaml");
  write("w.json.out/talos-hypv/secrets.yaml", earlier);
  EXPECT_TRUE(contains(run_tbx(words_of("plan cluster.yaml --sim w.json")).out, "[not-ours]"));
  EXPECT_TRUE(
      contains(expect(0, "destroy cluster.yaml --sim w.json --yes").out,
               "Not deleted: the VMs talos-hypv-cp-01, talos-hypv-worker-01 of another cluster named talos-hypv"));
  std::filesystem::create_directories("w.json.out/talos-hypv");
  write("w.json.out/talos-hypv/secrets.yaml", its_own);
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  expect_nothing_left();
}

TEST_F(Destroy, GoesByNoNameWhereTheSecretsAreDamaged) {
  const std::string secrets = read("w.json.out/talos-hypv/secrets.yaml");
  write("w.json.out/talos-hypv/secrets.yaml", "");
  const CommandResult refused = expect(3, "destroy cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(refused.err, "restore the file from a copy"));
  EXPECT_EQ(refused.out.find("You would lose"), std::string::npos) << "nothing goes";
  write("w.json.out/talos-hypv/secrets.yaml", secrets.substr(0, secrets.find("certs:")));
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  expect_nothing_left();
}

TEST_F(Destroy, WorksWithTalosAndKubernetesHidden) {
  for (const std::string system : {"talos", "kubernetes", "helm"}) expect(0, "world w.json hide " + system);
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  expect_nothing_left();
}

TEST_F(Destroy, AsksForTheNameOnATerminalAndNeedsYesWithoutOne) {
  EXPECT_TRUE(contains(expect(1, "destroy cluster.yaml --sim w.json").err, "--yes"));
  for (const std::string answer : {"", "y\n", "yes\n", "talos\n"}) {
    const CommandResult result = expect(1, "destroy cluster.yaml --sim w.json", answer, Stage::terminal);
    EXPECT_TRUE(contains(result.err,
                         "Type the cluster's name, talos-hypv, to delete all of it in the simulated world w.json:"));
    EXPECT_TRUE(contains(result.err, "Nothing was deleted."));
  }
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
  expect(0, "destroy cluster.yaml --sim w.json", "talos-hypv\n", Stage::terminal);
  expect_nothing_left();
}

TEST_F(Destroy, IsRefusedWhileTheFileProtects) {
  const std::string spec = read("cluster.yaml");
  for (const std::string line : {"  protect: true\n", "  protectNodes: [talos-hypv-worker-01]\n"}) {
    write("cluster.yaml", spec + line);
    const CommandResult result = expect(3, "destroy cluster.yaml --sim w.json --yes");
    EXPECT_TRUE(contains(result.err, "(protected)"));
    EXPECT_TRUE(contains(result.err, "Nothing was deleted."));
  }
  write("cluster.yaml", spec);
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
}

TEST_F(Destroy, SeesNothingOfAHiddenHostAndSaysSo) {
  expect(0, "world w.json hide hyperv");
  EXPECT_TRUE(contains(expect(4, "destroy cluster.yaml --sim w.json --yes").err, "could not be checked"));
  EXPECT_TRUE(exists("w.json.out/talos-hypv/secrets.yaml"));
}

TEST_F(Destroy, TouchesNoMachineOfOthers) {
  expect(0, "world w.json foreign-machine talos-hypv-worker-09");
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(expect(0, "world w.json show").out, "talos-hypv-worker-09"));
}

TEST_F(Destroy, TouchesNoClusterOfTheSameNameThatWasMadeInAnotherFolder) {
  std::filesystem::create_directory("other");
  write("other/cluster.yaml", read("cluster.yaml"));
  expect(0, "apply other/cluster.yaml --sim other.json --yes");
  std::filesystem::copy("other.json.out/talos-hypv", "w.json.out/talos-hypv.other");
  expect(0, "destroy other/cluster.yaml --sim w.json --yes");
  EXPECT_FALSE(exists("w.json.out/talos-hypv.other"));
  EXPECT_TRUE(contains(expect(0, "world w.json show").out, "talos-hypv-worker-01"));
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
}

TEST_F(Destroy, AClusterCanBeMadeAgainAfterwards) {
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  expect(0, "apply cluster.yaml --sim w.json --yes");
}

}  // namespace
}  // namespace tbx::test
