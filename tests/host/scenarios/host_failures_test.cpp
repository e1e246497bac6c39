// What goes wrong on real hosts, by the table host_failures.md: each through whole applies.
#include <algorithm>
#include <map>
#include <set>
#include <sstream>

#include "tests/host/support/hosted_cluster.h"
#include "tests/support/places.h"
#include "tests/support/texts/table.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

const std::string table_file = source_root() + "/tests/host/scenarios/host_failures.md";

struct Mishap {
  std::string number;  ///< in the list of other projects' reports; empty for a row that is not in it
  std::string name;    ///< empty if the row has no scenario; `tells` then says why
  std::string before;
  std::string disturbance;
  std::string exit;
  std::string tells;
  std::string remedy;
};

void PrintTo(const Mishap& mishap, std::ostream* stream) { *stream << mishap.name; }

std::vector<Mishap> mishaps(bool with_a_name) {
  std::vector<Mishap> found;
  for (const auto& row : rows_of_table(table_file)) {
    if (row.size() != 7) throw std::runtime_error("a line of the table has no 7 columns: " + row.front());
    if (row[1].empty() != with_a_name) found.push_back({row[0], row[1], row[2], row[3], row[4], row[5], row[6]});
  }
  return found;
}

class HostFailure : public HostedCluster, public testing::WithParamInterface<Mishap> {
 protected:
  void SetUp() override {
    HostedCluster::SetUp();
    if (IsSkipped()) return;
    write("cluster.yaml", replaced(read("cluster.yaml"), "  workers: {count: 1}\n  addons: [cilium]\n",
                                   "  controlPlane: {memory: 2Gi}\n"
                                   "  workers: {count: 1, disk: 20Gi}\n"
                                   "  deadlines: {stop-machine: 9s, await-address: 60s}\n"));
  }

  /// Edits the cluster file. `change` is like "count: 1 => count: 0".
  static void edit(const std::string& change) {
    const std::string arrow = " => ";
    const std::size_t place = change.find(arrow);
    const std::string from = change.substr(0, place);
    write("cluster.yaml", replaced(read("cluster.yaml"), from, change.substr(place + arrow.size())));
  }

  static void leave_out_the_worker() { edit("workers: {count: 1 => workers: {count: 0"); }

  /// The start time of each running VM, by its ID.
  static std::map<std::string, std::int64_t> running() {
    std::map<std::string, std::int64_t> since;
    if (!exists("host/host.json")) return since;
    for (const auto& machine : nlohmann::json::parse(read("host/host.json")).at("machines")) {
      if (machine.at("state") == "Running") since[machine.at("id")] = machine.at("upTicks");
    }
    return since;
  }

  /// Expects that a cmdlet met each fault: one that none met would still be planned.
  static void expect_that_it_happened() {
    EXPECT_TRUE(nlohmann::json::parse(read("host/host.json")).at("faults").empty());
  }

  /// Carries out a disturbance or a remedy of the table. ";" separates its steps.
  void disturb(const std::string& all) {
    for (const std::string& one : parts_of(all, ';')) {
      const std::vector<std::string> words = quoted_words_of(one);
      const std::vector<std::string> rest(words.begin() + 1, words.end());
      if (words.front() == "environment") {
        host().set_environment(rest);
      } else if (words.front() == "edit") {
        edit(one.substr(words.front().size() + 1));
      } else if (words.front() == "delete-file") {
        EXPECT_TRUE(fs::remove(host().drive() / rest.at(0)));
      } else if (words.front() == "hide-file") {
        fs::rename(host().drive() / rest.at(0), host().drive() / "hidden");
      } else if (words.front() == "show-file") {
        fs::rename(host().drive() / "hidden", host().drive() / rest.at(0));
      } else {
        host().control(words);
      }
    }
  }
};

TEST_P(HostFailure, ApplyReportsTheFailureAndSucceedsAfterTheRemedy) {
  const Mishap& mishap = GetParam();
  const std::vector<std::string> before = parts_of(mishap.before, ';');
  if (before.front() == "cluster") converge_or_copy("failures");
  if (before.front() == "nothing") leave_out_the_worker();
  if (before.size() > 1) edit(before[1]);
  disturb(mishap.disturbance);
  const auto before_apply = running();
  const CommandResult result = tbx(std::stoi(mishap.exit), "apply cluster.yaml --yes");
  if (mishap.exit == "3" && before.front() == "cluster") {
    EXPECT_EQ(running(), before_apply);
  }
  EXPECT_TRUE(contains(result.out + result.err, mishap.tells));
  if (mishap.exit == "0") expect_that_it_happened();
  if (!mishap.remedy.empty()) disturb(mishap.remedy);
  if (mishap.exit != "0") tbx(0, "apply cluster.yaml --yes");
  tbx(0, "plan cluster.yaml --detailed-exitcode");
}

class HostTrouble : public HostFailure {
 protected:
  /// The machines' names with their states and megabytes.
  std::string machines() const { return host().control({"show"}); }
};

TEST_F(HostTrouble, AVmThatCannotStartWithItsNewSizeGetsItsOldSizeBack) {
  converge_or_copy("failures");
  edit("memory: 2Gi => memory: 20Gi");
  EXPECT_TRUE(contains(tbx(1, "apply cluster.yaml --yes").err, "does not have enough free memory"));
  EXPECT_TRUE(contains(machines(), "Running, 2 CPUs, 2048 MB"));
  edit("memory: 20Gi => memory: 2Gi");
  tbx(0, "apply cluster.yaml --yes");
  tbx(0, "plan cluster.yaml --detailed-exitcode");
}

TEST_F(HostTrouble, OneApplyRepairsAHalfWrittenDisk) {
  const std::string disk = "host/drives/C/vm/tbx/lab/lab-worker-01/lab-worker-01.vhdx";
  for (const std::string option : {"", " --replace lab-worker-01"}) {
    host().reset();
    fs::remove_all("w.json.out");
    fs::remove("w.json");
    disturb("fault Add-VMHardDiskDrive 100 OperationFailed \"It is corrupted. (0x80070570)\"");
    tbx(1, "apply cluster.yaml --yes");
    write(disk, "");
    disturb("no-faults");
    tbx(0, "apply cluster.yaml --yes" + option);
    tbx(0, "plan cluster.yaml --detailed-exitcode");
  }
}

TEST_F(HostTrouble, ARefusedFirstApplyLeavesNothingBehind) {
  disturb("hide-switch");
  tbx(3, "apply cluster.yaml --yes");
  EXPECT_FALSE(exists("w.json.out/lab/secrets.yaml"));
  EXPECT_FALSE(fs::exists(host().drive() / "vm/tbx")) << "nor a folder for its disks";
}

INSTANTIATE_TEST_SUITE_P(EachOfTheTable, HostFailure, testing::ValuesIn(mishaps(true)),
                         [](const testing::TestParamInfo<Mishap>& each) { return each.param.name; });

TEST(HostFailures, EachReportedFailureHasAScenarioOrAReasonForNone) {
  std::set<std::string> numbers;
  for (const Mishap& mishap : mishaps(true)) numbers.insert(mishap.number);
  for (const Mishap& mishap : mishaps(false)) {
    EXPECT_FALSE(mishap.tells.empty()) << mishap.number;
    EXPECT_TRUE(numbers.insert(mishap.number).second) << mishap.number << " has a test";
  }
  for (int number = 1; number <= 36; ++number) EXPECT_TRUE(numbers.contains(std::to_string(number))) << number;
}

}  // namespace
}  // namespace tbx::test
