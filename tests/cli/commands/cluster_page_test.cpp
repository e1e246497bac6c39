// A cluster as a page and as JSON, by the commands that make them.
#include <nlohmann/json.hpp>

#include "specs/schema/schema_check.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

using nlohmann::json;

constexpr const char* lab = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec: {controlPlane: {count: 1}, workers: {count: 1}}
)";

class ClusterPage : public CommandTest {
 protected:
  ClusterPage() { write("cluster.yaml", lab); }
};

TEST_F(ClusterPage, PlanDriftAndStatusShowTheSameHtmlHeadlineForAMissingCluster) {
  for (const std::string command : {"plan", "drift", "status"}) {
    const int code = command == "drift" ? 2 : 0;
    const std::string page = expect(code, command + " cluster.yaml --sim w.json --format html").out;
    EXPECT_TRUE(contains(page, "<h1>lab does not exist yet.</h1>"));
    EXPECT_TRUE(contains(page, "<code>tbx apply cluster.yaml --sim w.json</code>"));
  }
}

TEST_F(ClusterPage, TheHtmlReportOfAnApplyShowsItsOutcome) {
  expect(0, "apply cluster.yaml --sim w.json --yes --report lab.html");
  const std::string page = read("lab.html");
  EXPECT_TRUE(contains(page, "<h1>lab runs. It matches its file.</h1>"));
  EXPECT_TRUE(contains(page, "Everything was done."));
}

TEST_F(ClusterPage, TheHtmlReportDistinguishesClusterFileEditsFromDrift) {
  const auto expect_headline = [](const std::string& headline) {
    for (const std::string command : {"plan", "drift", "status"}) {
      const int code = command == "drift" ? 2 : 0;
      const std::string page = expect(code, command + " cluster.yaml --sim w.json --format html").out;
      EXPECT_TRUE(contains(page, "<h1>" + headline + "</h1>"));
      EXPECT_TRUE(contains(page, "<h2>Changes in the cluster file</h2>"));
    }
  };
  expect(0, "apply cluster.yaml --sim w.json --yes");
  write("cluster.yaml", replaced(lab, "workers: {count: 1}", "workers: {count: 1, memory: 6Gi}"));
  expect_headline("lab runs. The cluster file was edited since the last apply.");

  expect(0, "world w.json set lab-cp-01 cpus=8");
  expect_headline("lab runs. 1 thing differs from what was applied last.");
}

TEST_F(ClusterPage, ApplyRefusesToWriteItsReportOverTheClusterFile) {
  expect(1, "apply cluster.yaml --sim w.json --yes --report ./cluster.yaml");
  EXPECT_EQ(read("cluster.yaml"), lab);
}

TEST_F(ClusterPage, StatusJsonHasTheSummaryAndNodeStatesAndMatchesItsSchema) {
  expect(0, "apply cluster.yaml --sim w.json --yes");
  const json status = json::parse(expect(0, "status cluster.yaml --sim w.json --format json").out);
  EXPECT_EQ(schema_violations(status, "status"), std::vector<std::string>{});
  EXPECT_EQ(status["sentence"], "lab runs.");
  EXPECT_EQ(status["things"][1]["name"], "lab-worker-01");
  EXPECT_EQ(status["things"][1]["state"], "ready");
  EXPECT_EQ(status["things"][1]["is_cordoned"], false);
}

}  // namespace
}  // namespace tbx::test
