// New machines boot from a copy of Talos' disk image, or from the ISO if they don't come up from the copy.
#include <fmt/ranges.h>

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

class BootImages : public CommandTest {
 protected:
  void SetUp() override {
    if (the_lab() != nullptr) GTEST_SKIP() << "the lab's machines are not Hyper-V's";
  }

  static void write_cluster(const std::string& keys) {
    write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {" + keys + "}\n");
  }
  static std::string apply() { return in_one_line(expect(0, "apply cluster.yaml --sim w.json --yes").out); }
  static std::string plan() { return in_one_line(expect(0, "plan cluster.yaml --sim w.json").out); }

 private:
  /// Joins the lines, so that a sentence is found wherever the output wraps it.
  static std::string in_one_line(const std::string& text) { return fmt::format("{}", fmt::join(words_of(text), " ")); }
};

TEST_F(BootImages, EachNodeGetsACopyOfTheDiskImageAndInstallsNothing) {
  write_cluster("workers: {count: 1}");
  const std::string applied = apply();
  EXPECT_TRUE(contains(applied, "download image v1.13.12-amd64.vhdx"));
  EXPECT_TRUE(contains(applied, "lab-cp-01 starts with its config"));
  EXPECT_TRUE(contains(plan(), "nothing to do"));
}

TEST_F(BootImages, TheIsoIsUsedIfNoVmBootsFromTheDiskImage) {
  write_cluster("workers: {count: 1}");
  expect(0, "world w.json ignore-disk-images");
  const std::string told = expect(0, "apply cluster.yaml --sim w.json --yes").err;
  EXPECT_TRUE(contains(told,
                       "still has no IP address after several minutes, so it probably can't boot from the disk image "
                       "v1.13.12-amd64.vhdx"));
  EXPECT_TRUE(contains(told, "boot lab-cp-01 from the ISO v1.13.12-amd64"));
  EXPECT_TRUE(contains(plan(), "nothing to do"));

  // The host remembers that its machines need the ISO.
  write_cluster("workers: {count: 2}");
  const std::string planned = plan();
  EXPECT_TRUE(contains(planned, "lab-worker-02 installs Talos and restarts"));
  EXPECT_FALSE(contains(planned, ".vhdx"));
  EXPECT_FALSE(contains(expect(0, "apply cluster.yaml --sim w.json --yes").err, "after several minutes"));
}

TEST_F(BootImages, AnExistingIsoIsUsedIfTheDiskImageCannotBeDownloaded) {
  write_cluster("talos: {boot: iso}, workers: {count: 1}");
  apply();
  write_cluster("workers: {count: 2}");
  expect(0, "world w.json fail-next download-image");
  const std::string told = expect(0, "apply cluster.yaml --sim w.json --yes").err;
  EXPECT_TRUE(contains(told, "warning: v1.13.12-amd64.vhdx could not be downloaded, so new nodes start from the ISO"));
  EXPECT_TRUE(contains(plan(), "nothing to do"));

  write_cluster("workers: {count: 3}");
  EXPECT_TRUE(contains(plan(), "download image v1.13.12-amd64.vhdx")) << "the next apply tries again";
}

TEST_F(BootImages, AFailedDiskImageDownloadIsRetriedIfThereIsNoIso) {
  write_cluster("");
  expect(0, "world w.json fail-next download-image");
  EXPECT_FALSE(contains(expect(0, "apply cluster.yaml --sim w.json --yes").err, "ISO"));
}

TEST_F(BootImages, ANodeCreatedFromAnOlderTalosImageIsUpgradedByTheNextApply) {
  write_cluster("talos: {version: v1.12.12}, kubernetes: {version: v1.34.12}");
  expect(0, "world w.json hide talos");
  expect(4, "apply cluster.yaml --sim w.json --yes");
  expect(0, "world w.json unhide talos");
  write_cluster("talos: {version: v1.13.12}, kubernetes: {version: v1.34.12}");
  const std::string told = expect(0, "apply cluster.yaml --sim w.json --yes").err;
  EXPECT_TRUE(contains(told, "upgrade Talos of lab-cp-01 (v1.12.12 to v1.13.12)"));
  EXPECT_TRUE(contains(plan(), "nothing to do"));
}

TEST_F(BootImages, NodesBootFromTheIsoIfTheClusterFileAsksForIt) {
  write_cluster("talos: {boot: iso}");
  EXPECT_TRUE(contains(plan(), "lab-cp-01 installs Talos and restarts"));
  EXPECT_FALSE(contains(apply(), ".vhdx"));
}

TEST_F(BootImages, ATalosSchematicDoesNotUseTheVhdxDiskImage) {
  write_cluster("talos: {schematic: " + std::string(64, 'a') + "}");
  EXPECT_FALSE(contains(plan(), ".vhdx"));
}

TEST_F(BootImages, APartlyCreatedClusterCanSwitchToBootingFromTheIso) {
  write_cluster("");
  expect(0, "world w.json ignore-disk-images");
  expect(0, "world w.json at 60 fail-next start-machine");
  expect(0, "world w.json hide talos");
  expect(4, "apply cluster.yaml --sim w.json --yes");
  expect(0, "world w.json unhide talos");
  write_cluster("talos: {boot: iso}");
  EXPECT_TRUE(contains(apply(), "nothing is left to do"));
}

}  // namespace
}  // namespace tbx::test
