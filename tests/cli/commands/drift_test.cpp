// tbx drift tells what changed in the cluster from what changed in its file.
#include <filesystem>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class DriftCommand : public CommandTest {
 protected:
  DriftCommand() {
    write_lab(2, "4Gi");
    expect(0, "apply cluster.yaml --sim w.json --yes");
  }

  static void write_lab(int workers, const std::string& memory) {
    write("cluster.yaml", fmt::format(R"(apiVersion: tbx/v1
kind: Cluster
metadata: {{name: lab}}
spec:
  workers: {{count: {}, memory: {}}}
)",
                                      workers, memory));
  }

  static std::string drift(int code, const std::string& options = "") {
    return expect(code, "drift cluster.yaml --sim w.json" + options).out;
  }
};

TEST_F(DriftCommand, DriftDistinguishesClusterFileEditsFromChangesToTheCluster) {
  EXPECT_EQ(drift(0), "lab matches its file.\n");

  write_lab(2, "6Gi");
  EXPECT_EQ(drift(2),
            "lab: nothing has changed in the cluster since the last apply\n"
            "\n"
            "The file has changed since then. 2 fields wait for the next apply:\n"
            "\n"
            "  lab-worker-01  memory  is 4Gi, should be 6Gi\n"
            "  lab-worker-02: the same\n");
  EXPECT_EQ(drift(0, " --ignore-edits"), "lab matches its file.\n");

  expect(0, "world w.json set lab-worker-01 cpus=8");
  EXPECT_TRUE(contains(drift(2), "lab: 1 field differs from what was applied last\n"));
  EXPECT_TRUE(contains(drift(2, " --ignore-edits"), "lab: 1 field differs from the file\n"));
  const json fields = json::parse(drift(2, " --format json")).at("fields");
  ASSERT_EQ(fields.size(), 3U);
  for (const json& field : fields) {
    EXPECT_EQ(field.value("waiting", false), field.at("field") == "memoryMiB") << field;
    EXPECT_EQ(field.at("system"), "hyperv");
    EXPECT_EQ(field.at("impact"), "restart");
  }

  expect(0, "apply cluster.yaml --sim w.json --yes");
  EXPECT_EQ(drift(0), "lab matches its file.\n");
}

TEST_F(DriftCommand, DriftComparesWithTheClusterFileIfNoApplyWasRecorded) {
  std::filesystem::remove("w.json.out/lab/applied.json");
  write_lab(3, "4Gi");
  EXPECT_EQ(drift(2).find("wait"), std::string::npos);
  const CommandResult refused = expect(1, "drift cluster.yaml --sim w.json --ignore-edits");
  EXPECT_TRUE(contains(refused.err, "tbx has no record here of what was applied last"));
  EXPECT_TRUE(contains(refused.err, "tbx apply cluster.yaml --sim w.json"));

  write("w.json.out/lab/applied.json", "{broken");
  EXPECT_TRUE(contains(expect(2, "drift cluster.yaml --sim w.json").err, "or tbx did not write it"));
}

}  // namespace
}  // namespace tbx::test
