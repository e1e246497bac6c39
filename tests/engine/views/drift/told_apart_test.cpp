// What somebody changed in the cluster, and what somebody wrote into its file since the last apply: one rule for tbx
// drift, tbx watch, its metrics and the page.
#include <gtest/gtest.h>

#include <algorithm>

#include "engine/views/drift/drift_groups.h"
#include "engine/views/page/page.h"
#include "engine/watch/judge.h"
#include "engine/watch/metrics.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

/// The processors of a worker.
struct Row {
  std::string name;
  int applied = 2;  ///< by the last apply
  int in_cluster = 2;
  int in_file = 2;
  std::string drift = {};  ///< empty: nobody hears of any
  std::string waits = {};  ///< for the next apply
  std::string page = {};
};

const std::vector<Row> rows{
    {.name = "nobody changed anything", .page = "ok"},
    {.name = "somebody edited the file", .in_file = 4, .waits = "cpus is 2, should be 4", .page = "edited"},
    {.name = "somebody changed the VM by hand", .in_cluster = 8, .drift = "cpus is 8, should be 2", .page = "differs"},
    {.name = "both: an edit hides no change by hand, and still waits",
     .in_cluster = 8,
     .in_file = 4,
     .drift = "cpus is 8, should be 4; it was 2 after the last apply",
     .waits = "cpus is 8, should be 4; it was 2 after the last apply",
     .page = "differs"},
    {.name = "the file took over what was done by hand", .in_cluster = 8, .in_file = 8, .page = "ok"},
};

ClusterSpec spec_with(int cpus) {
  ClusterSpec spec = test::small_cluster(1, 1);
  spec.nodes.back().cpu_count = cpus;
  return spec;
}

std::string said_by(const Drift& drift, bool (*is_meant)(const DriftedField&)) {
  const auto field = std::ranges::find_if(drift.fields, is_meant);
  return field == drift.fields.end() ? "" : field->field + " " + difference_text(*field, {});
}

TEST(ToldApart, DriftHtmlPageAndWatchAgreeOnWhatIsDriftAndWhatIsAnEdit) {
  for (const Row& row : rows) {
    const ClusterSpec file = spec_with(row.in_file);
    const Observed found = test::converged_world(spec_with(row.in_cluster));
    const Plan plan = make_plan(file, found);
    const Drift drift = drift_of(plan, make_plan(spec_with(row.applied), found));
    EXPECT_EQ(said_by(drift, [](const DriftedField& field) { return !field.is_waiting; }), row.drift) << row.name;
    EXPECT_EQ(said_by(drift, [](const DriftedField& field) { return field.is_edited(); }), row.waits) << row.name;

    const std::string page = page_of(
        {.overview = overview_of(file, found, plan), .plan = plan, .drift = drift, .arguments = "cluster.yaml"});
    EXPECT_NE(page.find("class=\"verdict " + row.page + "\""), std::string::npos) << row.name;

    WatchState state;
    state.applied = applied_spec(spec_with(row.applied), "1");
    WaitingChanges changes;
    Plan pending;
    for (const std::int64_t now : {1'800'000'000, 1'800'000'300}) {
      JudgedLook look =
          judge(std::move(state), {.wanted = file, .found = found, .version = "2", .arguments = ""}, {now});
      state = std::move(look.state);
      changes = std::move(look.changes);
      pending = pending_changes(look.compared);
    }
    EXPECT_EQ(state.findings.empty() ? "" : state.findings.front().text, row.drift) << row.name;
    EXPECT_EQ(changes.things.empty() ? "" : changes.things.front().text, row.waits) << row.name;
    EXPECT_EQ(pending.actions.empty(), row.waits.empty()) << row.name << ": in the metrics";
    EXPECT_EQ(std::ranges::any_of(state.findings, &LastingTrouble::is_drift), !row.drift.empty()) << row.name;
    EXPECT_EQ(state.undelivered.size(), row.drift.empty() ? 0U : 1U) << row.name;
  }
}

TEST(ToldApart, AMissingNodeIsDriftEvenIfItsSizeWasEdited) {
  Observed found = test::converged_world(spec_with(2));
  test::lose_machine(found, "demo-worker-01", true);
  const Drift drift = drift_of(make_plan(spec_with(4), found), make_plan(spec_with(2), found));
  EXPECT_FALSE(drift.fields.empty());
  EXPECT_TRUE(std::ranges::none_of(drift.fields, &DriftedField::is_waiting));
}

}  // namespace
}  // namespace tbx
