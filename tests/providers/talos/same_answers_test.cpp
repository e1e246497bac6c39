// Compares the fake and simulated nodes with what a real Talos 1.13.0 answered. tests/lab does the same for the lab's
// nodes.
#include <gtest/gtest.h>

#include <iterator>
#include <regex>
#include <set>
#include <sstream>
#include <tuple>

#include "providers/talos/etcd_state.h"
#include "providers/talos/talos_node.h"
#include "tests/support/command_line.h"
#include "tests/support/fakes/talos/fake_talos_stage.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/converged_world.h"
#include "tests/support/worlds/recorded.h"

namespace tbx::test {
namespace {

struct Recording {
  std::string name;
  int exit_code = 0;
  std::string command;
};

const std::string folder = "talos-1.13.0/";

/// The rows of the table in the README of the recordings.
std::vector<Recording> recordings() {
  static const std::regex row(R"(\| `([^`]+)` \| (\d) \| `talosctl ([^`]+)` \|)");
  std::vector<Recording> all;
  std::istringstream lines(recorded(folder + "README.md"));
  std::smatch parts;
  for (std::string line; std::getline(lines, line);) {
    if (std::regex_match(line, parts, row)) all.push_back({parts[1], std::stoi(parts[2]), parts[3]});
  }
  return all;
}

std::string with(std::string text, const std::vector<std::pair<std::string, std::string>>& changes) {
  for (const auto& [pattern, replacement] : changes) text = std::regex_replace(text, std::regex(pattern), replacement);
  return text;
}

/// Masks the values that differ between any two nodes, such as times and IDs.
std::string comparable(const CommandOutput& output) {
  return "exit " + std::to_string(output.exit_code) + "\n" +
         with(output.out + output.err, {{R"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)", "TIME"},
                                        {R"("uuid": "[^"]+")", "\"uuid\": \"UUID\""},
                                        {R"(\b[0-9a-f]{16}\b)", "MEMBER"},
                                        {R"("version": \d+)", "\"version\": N"},
                                        {R"([\d.]+ [kM]B +\([\d.]+%\) +MEMBER +\d+ +\d+ +\d+)", "SIZE MEMBER RAFT"},
                                        {R"([\d.]+ [kM]B)", "SIZE"},
                                        {" {2,}", " "}});
}

/// A known difference between the fake and a real node. A listed difference that no longer exists fails the test.
struct Difference {
  std::string recording;
  std::string real;
  std::string fake;
  std::string why;
};
constexpr const char* of_qemu = R"--("manufacturer": "QEMU",
 "productName": "Standard PC (Q35 + ICH9, 2009)",
 "uuid": "UUID",
 "version": "pc-q35-7.2",)--";
constexpr const char* of_hyperv = R"("manufacturer": "Microsoft Corporation",
 "productName": "Virtual Machine",
 "uuid": "UUID",
 "version": "Hyper-V UEFI Release v4.1",)";
const std::vector<Difference> differences = {
    {"maintenance-systeminformation", of_qemu, of_hyperv, "the real node ran under QEMU"},
    {"systeminformation", of_qemu, of_hyperv, "the real node ran under QEMU"},
};

/// tbx never runs these recorded commands, so the fake has no answer to them.
const std::set<std::string> never_asked = {"maintenance-disks", "worker-itself-version"};

std::string answer_of_real_node(const Recording& recording) {
  std::string answer = comparable(recorded_output(folder + recording.name, recording.exit_code));
  for (const Difference& known : differences) {
    if (known.recording != recording.name) continue;
    EXPECT_NE(answer.find(known.real), std::string::npos) << "take this line out of the differences: " << known.real;
    answer = replaced(answer, known.real, known.fake);
  }
  return answer;
}

TEST(ARealTalos, TheFakeTalosAnswersLikeARealOne) {
  StagedTalos waits(1, 1);
  waits.blank_all();
  StagedTalos runs(1, 1);
  for (const Recording& recording : recordings()) {
    if (never_asked.contains(recording.name)) continue;
    StagedTalos& stage = recording.name.starts_with("maintenance-") ? waits : runs;
    stage.talos.version = "v1.13.0";
    FakeTalosNode& control_plane = stage.node("demo-cp-01");
    FakeTalosNode& worker = stage.node("demo-worker-01");
    control_plane.version = worker.version = "v1.13.0";
    const std::vector<std::pair<std::string, std::string>> here = {{"…", (stage.out / "talosconfig").string()},
                                                                   {"10.77.165.11", control_plane.node_address},
                                                                   {"10.77.165.51", worker.node_address},
                                                                   {"172.28.(16.217|22.169)", control_plane.address},
                                                                   {"172.28.17.180", worker.address}};
    std::istringstream words(with(recording.command, here));
    ToolCall call{.tool = "talosctl", .arguments = {std::istream_iterator<std::string>(words), {}}};
    const auto output = stage.talos.run(call);
    ASSERT_TRUE(output) << recording.name;
    EXPECT_EQ(
        with(comparable(*output),
             {{control_plane.node_address, "10.77.165.11"}, {worker.node_address, "10.77.165.51"}, {"demo-", "lab-"}}),
        answer_of_real_node(recording))
        << recording.name << ": talosctl " << recording.command;
  }
}

TEST(ARealTalos, ASimulatedNodeIsObservedLikeARealOne) {
  SimLab lab(small_cluster(1, 1));
  lab.converge();
  const Observed simulated = lab.look();

  std::vector<TalosResource> resources = parse_resources(recorded(folder + "worker-itself-machinestatus.out")).value();
  resources.push_back(parse_resources(recorded(folder + "version.out")).value().at(0));
  TalosNode worker = make_talos_node(resources);
  const TalosNode& twin = simulated.talos.at("demo-worker-01");
  EXPECT_EQ(std::tie(worker.presence, worker.stage, worker.ready, worker.unmet_conditions),
            std::tie(twin.presence, twin.stage, twin.ready, twin.unmet_conditions));

  EtcdAnswers answers;
  answers.members = parse_etcd_members(recorded(folder + "etcd-members.out")).value();
  answers.statuses = parse_etcd_status(recorded(folder + "etcd-status.out")).value();
  EtcdState etcd = make_etcd_state(answers);
  ASSERT_EQ(simulated.etcd.members.size(), 1U);
  // These values differ from cluster to cluster.
  EtcdMember& member = etcd.members.at(0);
  member.id = simulated.etcd.members.at(0).id;
  member.node = "demo-cp-01";
  member.peer_address = simulated.etcd.members.at(0).peer_address;
  EXPECT_EQ(etcd, simulated.etcd);
}

}  // namespace
}  // namespace tbx::test
