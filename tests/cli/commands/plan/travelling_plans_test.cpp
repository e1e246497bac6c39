// A plan is made in a pipeline that sees neither the cluster nor its secrets, and applied where the cluster runs.
#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/commands/observe/facts_age.h"
#include "specs/schema/schema_check.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

constexpr const char* cluster = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  workers: {count: 1}
  addons:
    - cilium
    - metallb
    - traefik
    - {name: monitoring, values: {grafana: {adminPassword: !env TBX_TEST_GRAFANA}}}
  routes: {grafana.lab.local: grafana}
)";

/// `pc/` has the cluster and its secrets, `ci/` is a checkout of the same file with a snapshot beside it.
class TravellingPlans : public CommandTest {
 protected:
  TravellingPlans() {
    for (const char* folder : {"pc", "ci"}) {
      std::filesystem::create_directory(folder);
      write(std::string(folder) + "/cluster.yaml", cluster);
    }
    const EnvironmentVariable password("TBX_TEST_GRAFANA", "swordfish");
    expect(0, "world w.json foreign-machine payroll");
    expect(0, "apply pc/cluster.yaml --yes --sim w.json");
    expect(0, "observe pc/cluster.yaml --sim w.json -o ci/snapshot.json");
  }

  static void edit(const std::string& from, const std::string& to) {
    for (const std::string file : {"pc/cluster.yaml", "ci/cluster.yaml"}) write(file, replaced(read(file), from, to));
  }
  /// Saves a plan in the pipeline, and copies it to the computer that has the cluster.
  static void save() {
    expect(0, "plan ci/cluster.yaml --from ci/snapshot.json -o ci/plan.json");
    write("pc/plan.json", read("ci/plan.json"));
  }
  static CommandResult apply(int code, const std::string& options = "") {
    const EnvironmentVariable password("TBX_TEST_GRAFANA", "swordfish");
    return expect(code, "apply pc/plan.json --yes --sim w.json" + options);
  }
};

TEST_F(TravellingPlans, APlanFromASnapshotDoesNotReportUnavailableSecretsAsChanges) {
  const CommandResult plan = expect(0, "plan ci/cluster.yaml --from ci/snapshot.json --detailed-exitcode");
  EXPECT_TRUE(contains(plan.err, "ci/snapshot.json was taken just now ("));
  EXPECT_TRUE(contains(
      plan.err,
      "Some secrets that the cluster file refers to are missing on this computer, so tbx did not compare them."));
  expect(0, "drift ci/cluster.yaml --from ci/snapshot.json");
  edit("- cilium\n", "- {name: cilium, values: {ui: {apiToken: brand-new}}}\n");
  const CommandResult added = expect(2, "plan ci/cluster.yaml --from ci/snapshot.json --detailed-exitcode");
  EXPECT_TRUE(contains(added.out, "ui.apiToken")) << "a secret where none was is a change, whatever it is";
  EXPECT_EQ(added.out.find("brand-new"), std::string::npos);
}

TEST_F(TravellingPlans, AnObserveSnapshotContainsNoSecretsPathsOrForeignVmNames) {
  const std::string text = read("ci/snapshot.json");
  const auto snapshot = nlohmann::json::parse(text);
  EXPECT_EQ(schema_violations(snapshot, "observed"), std::vector<std::string>{});
  EXPECT_TRUE(snapshot.contains("tbx_version"));
  EXPECT_EQ(snapshot["observed"]["host"]["neighbours"], nlohmann::json::array());
  const std::vector<std::string> private_parts{"payroll", "swordfish", "C:\\\\",
                                               std::filesystem::current_path().string()};
  for (const std::string& part : private_parts) {
    EXPECT_EQ(text.find(part), std::string::npos) << part;
  }
}

TEST_F(TravellingPlans, ASavedPlanAppliesUnlessTheStateItDependsOnHasChanged) {
  edit("{count: 1}", "{count: 2}");
  save();
  const std::string world = read("w.json");
  struct Row {
    std::string verb;
    int code;
    std::string said;
  };
  for (const Row& row : std::vector<Row>{
           {"readdress", 0, ""},
           {"foreign-machine stranger", 0, ""},
           {"power-off lab-worker-01", 3, "  host.machines[lab-worker-01].power\n    was \"running\", is \"off\"\n"},
           {"delete-machine lab-worker-01", 3,
            "  host.machines[lab-worker-01]\n    existed when the plan was made, and is gone now\n"},
           {"delete-node lab-worker-01", 3,
            "  kubernetes.nodes[lab-worker-01]\n    existed when the plan was made, and is gone now\n"},
           {"hide kubernetes", 4, "When Kubernetes answers again, run:\n  tbx apply pc/plan.json --sim w.json"}}) {
    write("w.json", world);
    expect(0, "world w.json " + row.verb);
    EXPECT_TRUE(contains(apply(row.code).err, row.said)) << row.verb;
  }
}

TEST_F(TravellingPlans, ASavedPlanIsRefusedIfApplyWouldNeedUnreviewedSteps) {
  edit("{count: 1}", "{count: 2}");
  save();
  const EnvironmentVariable rotated("TBX_TEST_GRAFANA", "catfish-0815");
  const std::string said = expect(3, "apply pc/plan.json --yes --sim w.json").err;
  EXPECT_TRUE(contains(said, "error: pc/plan.json can't be applied: tbx would now plan different steps\n"));
  EXPECT_TRUE(contains(said, "  upgrade-release/monitoring\n    is not in the saved plan: "));
}

TEST_F(TravellingPlans, ASavedPlanIsShownWithoutObservingTheCluster) {
  edit("{count: 1}", "{count: 2}");
  save();
  const std::string from_snapshot = " ci/cluster.yaml --from ci/snapshot.json";
  std::filesystem::rename("w.json", "away.json");
  for (const char* name : {"text", "json", "markdown", "dot"}) {
    const std::string format = fmt::format(" --format {}", name);
    EXPECT_EQ(expect(2, "plan pc/plan.json --detailed-exitcode" + format).out,
              expect(0, fmt::format("plan{}{}", from_snapshot, format)).out);
  }
  EXPECT_TRUE(contains(expect(1, "plan pc/plan.json --from ci/snapshot.json").err, "with a cluster file"));
}

TEST(FactsAge, SnapshotAgeIsShownInMinutesHoursOrDays) {
  const std::string now = "2026-12-24T12:00:00Z";
  for (const auto& [taken_at, age] : std::vector<std::pair<std::string, std::string>>{
           {"2026-12-24T12:00:30Z", "just now (2026-12-24 12:00 UTC)"},
           {"2026-12-24T10:01:00Z", "119 minutes ago (2026-12-24 10:01 UTC)"},
           {"2026-12-24T09:12:00Z", "2 hours ago (2026-12-24 09:12 UTC)"},
           {"2026-12-01T12:00:00Z", "23 days ago (2026-12-01 12:00 UTC)"},
           {"", ""}}) {
    EXPECT_EQ(age_of_facts(taken_at, now), age);
  }
}

TEST_F(TravellingPlans, AMarkdownPlanBeginsWithAMarkerForScripts) {
  const std::string options = "plan ci/cluster.yaml --from ci/snapshot.json --format markdown";
  const std::string nothing = expect(0, options).out;
  edit("{count: 1}", "{count: 2}");
  for (const std::string& comment : {nothing, expect(0, options).out}) {
    EXPECT_TRUE(comment.starts_with("<!-- tbx plan lab -->\n### ")) << comment;
    EXPECT_TRUE(contains(comment, "\nThis plan was made from a snapshot of the cluster that was taken just now ("));
  }
}

TEST_F(TravellingPlans, TheAtMostOptionRefusesAPlanWithAHigherImpact) {
  edit("{count: 1}", "{count: 1, cpus: 4}");
  save();
  const std::string world = read("w.json");
  const std::string from_snapshot = "plan ci/cluster.yaml --from ci/snapshot.json";
  for (const std::string& line : {from_snapshot, std::string("plan ci/plan.json")}) {
    expect(0, line + " --at-most disruptive");
    const std::string plan = expect(3, line + " --at-most in-place").out;
    EXPECT_TRUE(contains(plan, "resize machine lab-worker-01"));
    EXPECT_TRUE(contains(plan, "[at-most]"));
  }
  const std::string said = apply(3, " --at-most in-place").err;
  EXPECT_TRUE(contains(said, "resize-machine/lab-worker-01 was refused (at-most)"));
  EXPECT_EQ(read("w.json"), world);
  apply(0, " --at-most disruptive");
}

}  // namespace
}  // namespace tbx::test
