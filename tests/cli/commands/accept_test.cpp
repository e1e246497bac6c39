// A number that the file leaves to an autoscaler is no drift, until it leaves its range or its last day is over.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "specs/schema/schema_check.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class AcceptTest : public CommandTest {
 protected:
  AcceptTest() {
    write_lab("");
    expect(0, "apply cluster.yaml --sim w.json --yes");
    expect(0, "world w.json edit-release traefik");  // 3 replicas instead of 1
  }

  static void write_lab(const std::string& accept) {
    write("cluster.yaml", fmt::format(R"(apiVersion: tbx/v1
kind: Cluster
metadata: {{name: lab}}
spec:
  workers: {{count: 1}}
  addons: [cilium, metallb, {{name: traefik, values: {{globalArguments: []}}}}]
{})",
                                      accept));
  }

  static std::string entry(const std::string& range, const std::string& until = "2999-12-31") {
    return fmt::format(
        "  accept: [{{thing: traefik, field: Deployment traefik/traefik spec.replicas, between: {}, until: {}, why: "
        "its "
        "autoscaler}}]\n",
        range, until);
  }

  static CommandResult drift(int code, const std::string& options = "") {
    return expect(code, "drift cluster.yaml --sim w.json" + options);
  }
};

TEST_F(AcceptTest, PlanAndDriftListAnAcceptedReplicaCountSeparatelyFromDrift) {
  EXPECT_TRUE(contains(drift(2).out, "is 3, should be 1"));

  write_lab(entry("[1, 5]"));
  const std::string accepted =
      "lab matches its file.\n"
      "\n"
      "1 difference is accepted by the file, so tbx leaves it alone\n"
      "  traefik  Deployment traefik/traefik spec.replicas is 3, but the chart says 1\n"
      "      its autoscaler, until 2999-12-31\n";
  EXPECT_EQ(drift(0).out, accepted);
  EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim w.json").out, accepted.substr(accepted.find('\n'))));
  EXPECT_TRUE(contains(drift(0, " --format markdown").out, "its autoscaler, until 2999-12-31"));
  EXPECT_TRUE(contains(drift(0, " --format html").out, "<small>its autoscaler, until 2999-12-31</small>"));
  EXPECT_TRUE(contains(drift(0, " --format junit").out, "failures=\"0\" errors=\"0\" skipped=\"1\""));
  for (const std::string document : {"drift", "plan"}) {
    const json shown = json::parse(expect(0, document + " cluster.yaml --sim w.json --format json").out);
    EXPECT_EQ(schema_violations(shown, document), std::vector<std::string>{});
    EXPECT_EQ(shown["accepted"][0]["why"], "its autoscaler");
  }
}

TEST_F(AcceptTest, AnAcceptedReplicaCountIsDriftOutsideItsRangeOrAfterItExpires) {
  write_lab(entry("[1, 2]"));
  EXPECT_TRUE(contains(drift(2).out, "is 3, should be 1"));

  write_lab(entry("[1, 5]"));
  expect(0, "apply cluster.yaml --sim w.json --yes");
  write_lab(entry("[1, 5]", "2026-01-31"));  // as if the file had been applied with this date, which has now passed
  const std::string applied = "w.json.out/lab/applied.json";
  write(applied, replaced(read(applied), "2999-12-31", "2026-01-31"));
  const CommandResult over = drift(2);
  EXPECT_TRUE(contains(over.out, "lab: 1 field differs from the file\n"));
  EXPECT_TRUE(contains(over.err, "2026-01-31 has passed"));
}

TEST_F(AcceptTest, AnUnrelatedHelmUpgradeKeepsAnAcceptedReplicaCount) {
  write_lab(entry("[1, 5]"));
  expect(0, "world w.json edit-release traefik logs.general.level=DEBUG");
  expect(0, "apply cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(drift(0).out, "is 3, but the chart says 1"));
}

TEST_F(AcceptTest, TheCarryNumbersOptionWritesAReplicaCountIntoAManifest) {
  write("carried.json", R"({"namespace": "web", "numbers": {"Deployment web/web spec.replicas": 3}})");
  const std::string manifest = "kind: Deployment\nmetadata: {name: web}\nspec: {replicas: 1}\n";
  EXPECT_TRUE(contains(expect(0, "--carry-numbers carried.json", manifest).out, R"("spec":{"replicas":3})"));
}

TEST_F(AcceptTest, WatchIgnoresAnAcceptedReplicaCountAndRecordsWhenOtherDriftBegan) {
  write_lab(entry("[1, 5]"));
  expect(0, "world w.json set lab-worker-01 cpus=8");
  for (int look = 0; look < 4; ++look) {
    expect(0, "world w.json wait 5m");
    EXPECT_FALSE(contains(expect(0, "watch cluster.yaml --sim w.json --once").out, "traefik"));
  }
  EXPECT_TRUE(contains(drift(2).out, "is 8, should be 2\n      since 2027-01-01 "));
  const json field = json::parse(drift(2, " --format json").out)["fields"][0];
  EXPECT_TRUE(contains(field.at("since"), "2027-01-01T"));
}

}  // namespace
}  // namespace tbx::test
