// Where a cluster's files lie, how messages name that folder, and that Git ignores it.
#include "cli/session/cluster_folder.h"

#include <fmt/format.h>

#include <array>
#include <map>

#include "cli/session/folder_as_seen.h"
#include "specs/load/load.h"
#include "tests/support/command_line.h"
#include "tests/support/texts/with_slashes.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class ClusterFolder : public CommandTest {};

TEST_F(ClusterFolder, TheOutputFolderIsBesideTheClusterFileOrTheSimulationFile) {
  const std::string here = text_from_path(fs::current_path());
  for (const auto& [spec, world, folder] :
       std::vector<std::array<std::string, 3>>{{"cluster.yaml", "", "_out/lab"},
                                               {"./cluster.yaml", "", "_out/lab"},
                                               {"clusters/home/cluster.yaml", "", "clusters/home/_out/lab"},
                                               {"clusters/../home/cluster.yaml", "", "home/_out/lab"},
                                               {"../home/cluster.yaml", "", "../home/_out/lab"},
                                               {"my clusters/cluster.yaml", "", "my clusters/_out/lab"},
                                               {here + "/cluster.yaml", "", here + "/_out/lab"},
                                               {"clusters/home/cluster.yaml", "w.json", "w.json.out/lab"},
                                               {"cluster.yaml", "worlds/w.json", "worlds/w.json.out/lab"}}) {
    EXPECT_EQ(text_from_path(cluster_folder(spec, {.file = world}, "lab")), folder);
  }
}

TEST_F(ClusterFolder, MessagesShowTheActualPathOfTheOutputFolder) {
  fs::create_directories("clusters/home");
  write("clusters/home/cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n");
  for (const std::string world : {"w.json", "clusters/w.json", "my worlds/w.json"}) {
    fs::create_directories(fs::path(world).parent_path() / "x");
    const std::vector<std::string> sim{"--sim", world};
    const auto run = [&](std::vector<std::string> words) {
      words.insert(words.end(), sim.begin(), sim.end());
      return run_tbx(words);
    };
    EXPECT_EQ(run({"apply", "clusters/home/cluster.yaml", "--yes"}).code, 0);
    const std::string folder = fmt::format("{}.out/lab", world);
    fs::remove(folder + "/secrets.yaml");
    const std::string json = with_slashes(run({"plan", "clusters/home/cluster.yaml", "--format", "json"}).out);
    const std::string quote = world.find(' ') == std::string::npos ? "" : "'";
    EXPECT_TRUE(
        contains(json, fmt::format("secrets are missing in {0}{1}{0}: copy secrets.yaml there", quote, folder)));
    EXPECT_TRUE(
        contains(json, fmt::format("--from-controlplane-config FILE -o {0}{1}/secrets.yaml{0}", quote, folder)));
  }
}

TEST(FolderAsSeen, TheDefaultOutputPathInAMessageIsReplacedByTheActualOne) {
  const auto seen = [](const std::string& text, const std::string& folder) {
    return with_slashes(with_folder_as_seen(text, "lab", folder));
  };
  for (const auto& [text, expected] : std::map<std::string, std::string>{
           {"secrets are not in _out/lab.", "secrets are not in home/_out/lab."},
           {"-o _out/lab/secrets.yaml", "-o home/_out/lab/secrets.yaml"},
           {"_out/lab/secrets.yaml: damaged", "home/_out/lab/secrets.yaml: damaged"},
           {"(in _out/lab/snapshots; newest), _out/lab", "(in home/_out/lab/snapshots; newest), home/_out/lab"},
           {"home/_out/lab and _out/lab-2 stay", "home/_out/lab and _out/lab-2 stay"},
           {"nothing of it", "nothing of it"}}) {
    EXPECT_EQ(seen(text, "home/_out/lab"), expected);
    EXPECT_EQ(seen(text, "_out/lab"), text);
  }
  EXPECT_EQ(seen("gen -o _out/lab/secrets.yaml.", "my lab/_out/lab"), "gen -o 'my lab/_out/lab/secrets.yaml'.");
}

TEST_F(ClusterFolder, TheOutputFolderGetsAGitignoreUnlessItHasOne) {
  for (const auto& [folder, ignoring] : std::map<std::string, std::string>{
           {"_out/lab", "_out/.gitignore"},
           {"clusters/home/_out/lab", "clusters/home/_out/.gitignore"},
           {"w.json.out/lab", "w.json.out/.gitignore"},
           {"worlds/w.json.out/lab", "worlds/w.json.out/.gitignore"},
           {"keys/lab", "keys/lab/.gitignore"}}) {  // the parent folder may hold other people's files
    fs::create_directories(folder);
    prepare_cluster_folder(folder, "cluster.yaml");
    EXPECT_EQ(read(ignoring), "*\n") << folder;
    write(ignoring, "!lab/secrets.sops.yaml\n");
    prepare_cluster_folder(folder, "cluster.yaml");
    EXPECT_EQ(read(ignoring), "!lab/secrets.sops.yaml\n") << "the user's own stays";
  }
  EXPECT_FALSE(exists(".gitignore"));
  EXPECT_FALSE(exists("keys/.gitignore"));
}

TEST_F(ClusterFolder, StatusAddsAGitignoreToAnExistingOutputFolder) {
  const EnvironmentVariable powershell("TBX_POWERSHELL", "/nowhere/powershell");
  write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n");
  expect(4, "status cluster.yaml");
  EXPECT_FALSE(exists("_out")) << "there is nothing to hide";
  fs::create_directories("_out/lab");
  write("_out/lab/secrets.yaml", "cluster: {id: a, secret: b}\n");
  expect(4, "status cluster.yaml");
  EXPECT_EQ(read("_out/.gitignore"), "*\n");
}

}  // namespace
}  // namespace tbx::test
