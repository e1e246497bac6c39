// The files in two folders name the same cluster on one host. The first folder's cluster survives every command from
// the second.
#include <filesystem>
#include <map>

#include <nlohmann/json.hpp>

#include "cli/arguments/command_table.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

using nlohmann::json;
namespace fs = std::filesystem;

constexpr const char* first_file = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  workers: {count: 2}
  addons: [cilium]
)";

/// This file has other sizes and fewer nodes, so applying it would change everything that can be changed.
constexpr const char* second_file = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  controlPlane: {cpus: 4, memory: 8Gi}
  workers: {count: 1, cpus: 4, disk: 40Gi}
  addons: [cilium]
)";

class TwoFolders : public CommandTest {
 protected:
  TwoFolders() {
    for (const char* folder : {"first", "second"}) fs::create_directory(folder);
    write_files();
    expect(0, "apply first/cluster.yaml --sim w.json --yes");
  }

  static void write_files() {
    write("first/cluster.yaml", first_file);
    write("second/cluster.yaml", second_file);
  }

  static json machines_and_disks() {
    const std::string seen = run_tbx(words_of("observe first/cluster.yaml --sim w.json")).out;
    const json host = json::parse(seen).at("observed").at("host");
    return {host.at("machines"), host.at("disks")};
  }
};

/// Returns the command line for this folder, with every flag that lets the command go ahead.
std::string line_of(std::string_view command, const std::string& folder) {
  static const std::map<std::string_view, std::string> lines{
      {"init", "init lab"},
      {"validate", "validate {}/cluster.yaml"},
      {"schema", "schema"},
      {"doctor", "doctor {}/cluster.yaml --sim w.json"},
      {"plan", "plan {}/cluster.yaml --sim w.json"},
      {"explain", "explain {}/cluster.yaml controlPlane.memory --sim w.json"},
      {"drift", "drift {}/cluster.yaml --sim w.json"},
      {"status", "status {}/cluster.yaml --sim w.json"},
      {"observe", "observe {}/cluster.yaml --sim w.json"},
      {"apply", "apply {}/cluster.yaml --sim w.json --yes"},
      {"destroy", "destroy {}/cluster.yaml --sim w.json --yes"},
      {"scale", "scale {}/cluster.yaml worker=0 --sim w.json"},
      {"remove", "remove {}/cluster.yaml lab-worker-01 --sim w.json --yes"},
      {"simulate", "simulate {}/cluster.yaml --sim w.json --runs 1"},
      {"tools", "tools {}/cluster.yaml --sim w.json"},
      {"fetch", "fetch {}/cluster.yaml --sim w.json"},
      {"list", "list --sim w.json"},
      {"kubeconfig", "kubeconfig {}/cluster.yaml --sim w.json --merge"},
      {"open", "open {}/cluster.yaml --sim w.json"},
      {"adopt", "adopt --sim w.json"},
      {"notify", "notify {}/cluster.yaml --sim w.json"},
      {"watch", "watch {}/cluster.yaml --sim w.json --once --may restart"},
      {"stop", "stop {}/cluster.yaml --sim w.json --yes"},
      {"start", "start {}/cluster.yaml --sim w.json --yes"},
      {"world", "world w.json show"},
      {"completion", "completion bash"},
  };
  const auto found = lines.find(command);
  EXPECT_NE(found, lines.end()) << "say here how " << command << " is called";
  std::string line = found == lines.end() ? "" : found->second;
  if (const std::size_t place = line.find("{}"); place != std::string::npos) line.replace(place, 2, folder);
  return line;
}

TEST_F(TwoFolders, CommandsFromAnotherFolderDoNotChangeAClusterOfTheSameName) {
  const json before = machines_and_disks();
  for (const bool is_second_first : {true, false}) {
    for (const CommandInfo& command : all_commands()) {
      const auto ask_second = [&] { run_tbx(words_of(line_of(command.name, "second"))); };
      if (is_second_first) ask_second();
      // In the cluster's own folder, destroy and stop would really take effect.
      if (command.name != "destroy" && command.name != "stop") run_tbx(words_of(line_of(command.name, "first")));
      if (!is_second_first) ask_second();
      write_files();
      EXPECT_EQ(machines_and_disks(), before) << command.name;
    }
  }
  expect(0, "plan first/cluster.yaml --sim w.json --detailed-exitcode");
}

TEST_F(TwoFolders, ApplyAndDestroyFromAnotherFolderLeaveEvenStoppedVmsAlone) {
  expect(0, "world w.json power-off lab-worker-01");
  expect(0, "world w.json power-off lab-cp-01");
  const json before = machines_and_disks();
  for (const char* command : {"apply", "destroy"}) {
    EXPECT_EQ(run_tbx(words_of(line_of(command, "second"))).code, 3) << command;
    EXPECT_EQ(machines_and_disks(), before) << command;
  }
}

TEST_F(TwoFolders, AClusterNameConflictNamesTheFolderThatCreatedTheCluster) {
  const std::string made =
      "his host already has a cluster named lab, made from the folder " + fs::absolute("first").string();
  const auto folded = [](const std::string& text) {
    std::string line;
    for (const char letter : text) {
      const char next = letter == '\n' ? ' ' : letter;
      if (next != ' ' || !line.ends_with(' ')) line += next;
    }
    return line;
  };
  for (const std::string command : {"plan", "apply", "drift", "status"}) {
    const CommandResult result = run_tbx(words_of(line_of(command, "second")));
    EXPECT_TRUE(contains(folded(result.out), made)) << command;
    EXPECT_TRUE(contains(folded(result.out), "Give yours another name (metadata.name)")) << command;
    EXPECT_EQ((result.out + result.err).find("tbx destroy"), std::string::npos) << command << result.out << result.err;
  }
}

TEST_F(TwoFolders, DestroyingAClusterWithoutItsSecretsRequiresTypingItsId) {
  const std::string id = machines_and_disks()[0][0].at("mark").at("cluster_id").get<std::string>().substr(0, 8);
  const std::string line = "destroy second/cluster.yaml --sim w.json";
  for (const std::string answer : {"lab\n", "yes\n", "\n"}) {
    const CommandResult result = run_tbx(words_of(line), answer, Stage::terminal);
    EXPECT_EQ(result.code, 1);
    EXPECT_TRUE(contains(result.out, "lab-cp-01: 2 CPUs, 4Gi of memory"));
    EXPECT_TRUE(contains(result.out, "The cluster was made from the file " +
                                         fs::absolute("first/cluster.yaml").make_preferred().string()));
    EXPECT_TRUE(contains(result.err, "Type this cluster's ID, " + id));
  }
  expect(0, "plan first/cluster.yaml --sim w.json --detailed-exitcode");
  EXPECT_EQ(run_tbx(words_of(line), id + "\n", Stage::terminal).code, 0);
  EXPECT_EQ(machines_and_disks()[0], json::array());
}

/// The recorded folder is only a hint: any folder with the secrets owns the cluster.
TEST_F(TwoFolders, AMovedFolderStillOwnsItsCluster) {
  fs::rename("first", "moved");
  expect(0, "plan moved/cluster.yaml --sim w.json --detailed-exitcode");
  expect(0, "destroy moved/cluster.yaml --sim w.json --yes");
}

TEST_F(TwoFolders, PlanWarnsThatRenamingAClusterCreatesANewOneAndKeepsTheOld) {
  write("first/cluster.yaml", replaced(first_file, "name: lab", "name: shop"));
  const std::string said = expect(0, "plan first/cluster.yaml --sim w.json").err;
  EXPECT_TRUE(contains(
      said,
      "shop is a new cluster. The cluster lab, which was made from this file before, stays as it is: 3 VMs with"));
  write("second/cluster.yaml", replaced(second_file, "name: lab", "name: shop"));
  EXPECT_EQ(run_tbx(words_of(line_of("plan", "second"))).err.find("stays as it is"), std::string::npos)
      << "lab was not made there";
}

TEST_F(TwoFolders, ValidateWarnsIfTwoFilesUseTheSameClusterName) {
  const CommandResult both = expect(0, "validate first/cluster.yaml second/cluster.yaml");
  EXPECT_TRUE(contains(both.err,
                       "warning: first/cluster.yaml and second/cluster.yaml describe clusters of the same name, lab"));
  EXPECT_EQ(expect(0, "validate first/cluster.yaml first/cluster.yaml").err, "");
}

}  // namespace
}  // namespace tbx::test
