// tbx is killed after a request to the host. PowerShell still carries the request out, and nobody reads the answer.
#include <cstdlib>
#include <set>

#include "providers/support/tools/local_tools.h"
#include "tests/host/support/hosted_cluster.h"
#include "tests/support/environment_variable.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

/// The parameter is the first line after which tbx is killed. Two tests share a scenario's lines, to run in parallel.
class KilledOnAHost : public HostedCluster, public testing::WithParamInterface<int> {
 protected:
  void SetUp() override {
    HostedCluster::SetUp();
    if (IsSkipped()) return;
    write("cluster.yaml", replaced(read("cluster.yaml"), "addons: [cilium]", "addons: []"));
    program_.emplace("TBX_UNDER_TEST", built_program());
  }

  /// Runs an apply that is killed after this many lines. Returns false if the apply finished first.
  bool is_killed_behind(int lines) const {
    host().kill_asker_after(lines);
    const auto output =
        LocalTools().run({.tool = "under-test",
                          .arguments = {"apply", "cluster.yaml", "--yes", "--sim", "w.json", "--sim-systems",
                                        "talos,kubernetes,helm,access", "--pace", "1000"},
                          .deadline_seconds = 120});
    host().await_rest();
    const bool came_to_its_end = output && output->exit_code == 0;
    // A process that was killed has no exit code; one that could not be started would leave the wish to kill behind.
    EXPECT_TRUE(came_to_its_end || (!output && output.error().kind != ErrorKind::timed_out))
        << (output ? output->err : output.error().message);
    EXPECT_TRUE(came_to_its_end || !fs::exists("host/kill_after"));
    fs::remove("host/kill_after");
    return !came_to_its_end;
  }

  /// The files in the cluster's folder, without the IDs of VMs in their names.
  std::set<std::string> left_over() const {
    std::set<std::string> files;
    const fs::path folder = host().drive() / "vm";
    if (!fs::exists(folder)) return files;
    for (const auto& entry : fs::recursive_directory_iterator(folder)) {
      const std::string extension = entry.path().extension().string();
      const fs::path path = extension == ".vmcx" ? entry.path().parent_path() / "ID.vmcx" : entry.path();
      files.insert(path.lexically_relative(folder).string());
    }
    return files;
  }

  static std::size_t machines_there() { return nlohmann::json::parse(read("host/host.json")).at("machines").size(); }

  /// For one line after another: calls `begin`, kills an apply after that line, and expects the next apply to leave
  /// what an undisturbed one leaves.
  void kill_behind_each_line(const std::function<void()>& begin) {
    begin();
    tbx(0, "apply cluster.yaml --yes");
    const std::set<std::string> expected = left_over();
    const std::size_t machines = machines_there();
    // Only `make proof` has the time for a kill after every line.
    const int step = std::getenv("TBX_THOROUGH") != nullptr ? 2 : 6;
    int lines = GetParam();
    for (; lines < 100; lines += step) {
      SCOPED_TRACE(lines);
      begin();
      if (!is_killed_behind(lines)) break;
      tbx(0, "apply cluster.yaml --yes");
      EXPECT_EQ(left_over(), expected);
      EXPECT_EQ(machines_there(), machines);
      if (HasFailure()) return;
    }
    EXPECT_GT(lines, 8) << "the apply must have been killed";
    EXPECT_LT(lines, 100) << "the apply must finish at last";
  }

 private:
  std::optional<EnvironmentVariable> program_;
};

TEST_P(KilledOnAHost, AKilledFirstApplyIsFinishedByTheNextOne) {
  kill_behind_each_line([this] {
    host().reset();
    fs::remove_all("w.json.out");
    fs::remove("w.json");
  });
}

TEST_P(KilledOnAHost, AKilledScaleDownIsFinishedByTheNextApply) {
  kill_behind_each_line([] {
    converge_or_copy("scale-down");
    write("cluster.yaml", replaced(read("cluster.yaml"), "workers: {count: 1}", "workers: {count: 0}"));
  });
}

INSTANTIATE_TEST_SUITE_P(BehindLine, KilledOnAHost, testing::Values(1, 2));

}  // namespace
}  // namespace tbx::test
