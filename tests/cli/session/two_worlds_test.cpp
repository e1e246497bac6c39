// A real cluster and rehearsals of it in one folder: neither reads nor changes the files of the other.
#include <fmt/format.h>

#include <filesystem>
#include <map>
#include <set>

#include "cli/arguments/command_table.h"
#include "providers/store/snapshots.h"
#include "tests/support/command_line.h"
#include "tests/support/places.h"
#include "tests/support/texts/with_slashes.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class TwoWorlds : public CommandTest {
 protected:
  TwoWorlds() {
    write("cluster.yaml", spec_with("v1.13.12"));
    write("older.yaml", spec_with("v1.12.4"));
  }

  static std::string spec_with(const std::string& talos) {
    return fmt::format(
        "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {{name: lab}}\nspec:\n  talos: {{version: {}}}\n"
        "  workers:\n    count: 1\n  addons: [cilium, monitoring]\n",
        talos);
  }

  /// Writes real credentials, which talosctl made, and as many snapshots as tbx keeps.
  static void put_real_files_into(const fs::path& folder) {
    fs::create_directories(folder / "snapshots");
    const fs::path recorded = fs::path(source_root()) / "tests/recorded/talosctl-1.12.6/config";
    for (const char* file : {"secrets.yaml", "talosconfig"}) fs::copy(recorded / file, folder / file);
    write((folder / "kubeconfig").string(), "clusters: [{cluster: {server: 'https://10.0.0.2:6443'}}]\n");
    for (std::size_t number = 1; number <= kept_snapshots; ++number) {
      write((folder / fmt::format("snapshots/{:04}-before-lab-cp-01.snapshot", number)).string(), "of a real etcd");
    }
  }

  struct File {
    std::string bytes;
    fs::file_time_type changed;
    bool operator==(const File&) const = default;
  };

  /// Returns all files except those of the world w.json, and the copy of the spec that commands may edit.
  static std::map<std::string, File> real_files() {
    std::map<std::string, File> files;
    for (const auto& entry : fs::recursive_directory_iterator(".")) {
      const std::string path = entry.path().generic_string();
      if (path.starts_with("./w.json") || path == "./edited.yaml") continue;
      files[path] = {entry.is_regular_file() ? read(path) : "", entry.last_write_time()};
    }
    return files;
  }
};

struct Call {
  int code;
  std::string line;
};

/// One full run of each command. The second apply is an upgrade, which takes snapshots of etcd.
const std::vector<Call> every_command{{1, "init"},
                                      {0, "doctor cluster.yaml"},
                                      {0, "validate cluster.yaml"},
                                      {0, "schema"},
                                      {0, "completion bash"},
                                      {0, "plan older.yaml"},
                                      {0, "fetch older.yaml"},
                                      {0, "apply older.yaml --yes"},
                                      {0, "apply cluster.yaml --yes"},
                                      {0, "drift cluster.yaml"},
                                      {0, "explain cluster.yaml workers.count"},
                                      {0, "status cluster.yaml"},
                                      {0, "observe cluster.yaml"},
                                      {0, "scale edited.yaml worker=3"},
                                      {0, "remove edited.yaml lab-worker-02 --yes"},
                                      {1, "tools cluster.yaml"},
                                      {0, "simulate cluster.yaml --runs 2 --faults 0.1"},
                                      {0, "world w.json show"},
                                      {0, "list"},
                                      {0, "kubeconfig cluster.yaml --merge"},
                                      {1, "open cluster.yaml"},
                                      {0, "adopt"},
                                      {0, "notify cluster.yaml"},
                                      {0, "watch cluster.yaml --once"},
                                      {0, "stop cluster.yaml --yes"},
                                      {0, "start cluster.yaml --yes"},
                                      {0, "destroy cluster.yaml --yes"}};

bool has_world_option(const std::string& line) {
  const CommandInfo* command = find_command(line.substr(0, line.find(' ')));
  return command != nullptr && std::ranges::count(command->options, "--sim", &OptionInfo::name) > 0;
}

TEST(EveryCommand, TheSimulationIsolationTestsCoverEveryCommand) {
  std::set<std::string> tried;
  for (const Call& call : every_command) tried.insert(call.line.substr(0, call.line.find(' ')));
  for (const CommandInfo& command : all_commands()) EXPECT_TRUE(tried.contains(std::string(command.name)));
}

TEST_F(TwoWorlds, NoSimulatedCommandChangesTheFilesOfTheRealCluster) {
  put_real_files_into("_out/lab");
  const EnvironmentVariable no_tools("PATH", "/nowhere");
  const auto before = real_files();
  for (const bool is_by_variable : {false, true}) {
    const EnvironmentVariable world("TBX_SIM", is_by_variable ? "w.json" : "");
    write("edited.yaml", read("cluster.yaml"));
    for (const Call& call : every_command) {
      const bool needs_option = !is_by_variable && has_world_option(call.line);
      expect(call.code, call.line + (needs_option ? " --sim w.json" : ""));
      const bool is_upgrade = call.line.starts_with("apply cluster");
      EXPECT_TRUE(!is_upgrade || !fs::is_empty("w.json.out/lab/snapshots")) << "it takes some";
      ASSERT_EQ(real_files() == before, true) << call.line;
    }
    EXPECT_FALSE(exists("w.json.out/lab")) << "destroyed";
  }
}

TEST_F(TwoWorlds, RealCommandsChangeNoFileIfTheHostIsUnreachable) {
  put_real_files_into("_out/lab");
  write("_out/.gitignore", "*\n");
  const EnvironmentVariable no_tools("PATH", "/nowhere");
  const EnvironmentVariable powershell("TBX_POWERSHELL", "/nowhere/powershell");
  const auto before = real_files();
  write("edited.yaml", read("cluster.yaml"));
  for (const Call& call : every_command) {
    // The watch notes that the host did not answer.
    if (!call.line.starts_with("simulate") && !call.line.starts_with("watch")) run_tbx(words_of(call.line));
    ASSERT_EQ(real_files() == before, true) << call.line;
  }
}

TEST_F(TwoWorlds, ARealCommandMovesSimulatedFilesOutOfTheRealFolder) {
  const EnvironmentVariable powershell("TBX_POWERSHELL", "/nowhere/powershell");
  expect(0, "apply older.yaml --yes --sim w.json");
  expect(0, "apply cluster.yaml --yes --sim w.json");
  put_real_files_into("_out/lab");
  const std::string secrets = read("_out/lab/secrets.yaml");
  fs::copy("w.json.out/lab/kubeconfig", "_out/lab/kubeconfig", fs::copy_options::overwrite_existing);
  const fs::path snapshot = fs::directory_iterator("w.json.out/lab/snapshots")->path();
  fs::copy(snapshot, "_out/lab/snapshots/0021-before-lab-cp-01.snapshot");
  const std::string said = with_slashes(expect(4, "plan cluster.yaml").err);
  EXPECT_TRUE(contains(said,
                       "A real cluster can't use the files that a rehearsal left in _out/lab, so tbx moved them to "
                       "_out/lab.simulated: kubeconfig, snapshots/0021-before-lab-cp-01.snapshot.\n"));
  EXPECT_EQ(read("_out/lab/secrets.yaml"), secrets);
  EXPECT_FALSE(exists("_out/lab/kubeconfig"));
  EXPECT_EQ(std::distance(fs::directory_iterator("_out/lab/snapshots"), {}), kept_snapshots);
  EXPECT_EQ(expect(4, "plan cluster.yaml").err.find("rehearsal left"), std::string::npos) << "said once";
}

TEST_F(TwoWorlds, ASimulationStoredInTheOldOutputFolderStillWorks) {
  const EnvironmentVariable powershell("TBX_POWERSHELL", "/nowhere/powershell");
  expect(0, "apply cluster.yaml --yes --sim w.json");
  for (const bool was_moved_aside : {false, true}) {
    fs::remove_all("_out");
    fs::create_directory("_out");
    fs::rename("w.json.out/lab", "_out/lab");
    fs::remove_all("w.json.out");
    if (was_moved_aside) expect(4, "plan cluster.yaml");
    const auto before = real_files();
    expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
    EXPECT_TRUE(exists("w.json.out/lab/secrets.yaml"));
    EXPECT_TRUE(real_files() == before);
  }
}

TEST_F(TwoWorlds, ANewSimulationDoesNotReuseTheRealClusterSecrets) {
  put_real_files_into("_out/lab");
  expect(0, "apply cluster.yaml --yes --sim w.json");
  EXPECT_NE(read("w.json.out/lab/secrets.yaml"), read("_out/lab/secrets.yaml"));
  EXPECT_EQ(read("w.json.out/.gitignore"), "*\n");
}

TEST_F(TwoWorlds, SimulatedClustersWithTheSameNameGetSeparateOutputFolders) {
  for (const std::string folder : {"one", "two"}) {
    fs::create_directory(folder);
    write(folder + "/cluster.yaml", read("cluster.yaml"));
  }
  expect(0, "apply one/cluster.yaml --yes --sim w.json");
  EXPECT_TRUE(contains(with_slashes(expect(3, "plan two/cluster.yaml --sim w.json").out), "w.json.out/lab.two"));
  expect(0, "plan one/cluster.yaml --sim w.json --detailed-exitcode");
  fs::rename("one", "three");
  expect(0, "plan three/cluster.yaml --sim w.json --detailed-exitcode");
}

TEST_F(TwoWorlds, TheTbxSimVariableSelectsASimulationAndCommandsSaySo) {
  const EnvironmentVariable world("TBX_SIM", "w.json");
  const std::string line = "Rehearsing in w.json (TBX_SIM): no real cluster is touched.\n";
  EXPECT_EQ(expect(0, "apply cluster.yaml --yes").err.find(line), 0U);
  EXPECT_EQ(expect(0, "world power-off lab-worker-01").err, line);
  EXPECT_EQ(expect(2, "drift cluster.yaml").err, line);
  EXPECT_EQ(expect(0, "observe cluster.yaml -o s.json").err, line);
  EXPECT_TRUE(contains(expect(2, "plan cluster.yaml --from s.json --detailed-exitcode").err, line));
  EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim other.json").out, "create machine")) << "it comes first";
  EXPECT_EQ(expect(0, "world w.json show").err, "") << "named, like any file";
  EXPECT_EQ(expect(0, "validate cluster.yaml").err, "");
  EXPECT_TRUE(contains(run_tbx(words_of("plan cluster.yaml --sim-systems access")).err, "only access is simulated"));
}

}  // namespace
}  // namespace tbx::test
