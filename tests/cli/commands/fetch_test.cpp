// tbx fetch in the simulated world.
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

class Fetch : public CommandTest {
 protected:
  Fetch() { expect(0, "init lab"); }
};

TEST_F(Fetch, FetchDownloadsOnceWhatTheNextApplyNeeds) {
  EXPECT_TRUE(contains(expect(0, "fetch cluster.yaml --sim w.json").out,
                       "Everything that new nodes of lab need is now on this computer"));
  EXPECT_TRUE(contains(expect(0, "fetch cluster.yaml --sim w.json").out, "was already on this computer"));
  const std::string planned = expect(0, "plan cluster.yaml --sim w.json").out;
  EXPECT_FALSE(contains(planned, "download image"));
  EXPECT_TRUE(contains(planned, "eject the ISO with container images"));
  expect(0, "apply cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim w.json").out, "nothing to do"));
}

TEST_F(Fetch, AnOlderTalosKeepsTheImageCacheIsoUntilItIsUpgraded) {
  const auto write_release = [](const std::string& talos) {
    write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {talos: {version: " + talos +
                              "}, kubernetes: {version: v1.34.12}, workers: {count: 1}}\n");
  };
  write_release("v1.12.12");
  expect(0, "fetch cluster.yaml --sim w.json");
  expect(0, "apply cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim w.json").out, "nothing to do"));
  write_release("v1.13.12");
  const std::string told = expect(0, "apply cluster.yaml --sim w.json --yes").err;
  EXPECT_FALSE(contains(told, "went back to Talos v1.12.12"));
  EXPECT_TRUE(contains(told, "eject the ISO with container images"));
}

TEST_F(Fetch, FetchRefusesToWriteABundleForASimulatedHost) {
  EXPECT_TRUE(contains(expect(1, "fetch cluster.yaml --sim w.json --bundle lab.cpio").err, "leave out --bundle"));
  EXPECT_FALSE(exists("lab.cpio"));
}

TEST_F(Fetch, OutputFilesNeverOverwriteTheClusterFile) {
  const std::string spec = read("cluster.yaml");
  for (const char* words : {"observe cluster.yaml --sim w.json -o cluster.yaml",
                            "doctor cluster.yaml --sim w.json --report cluster.yaml"}) {
    EXPECT_TRUE(contains(expect(1, words).err, "the output would overwrite the cluster file cluster.yaml")) << words;
  }
  EXPECT_EQ(read("cluster.yaml"), spec);
}

}  // namespace
}  // namespace tbx::test
