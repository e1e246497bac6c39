#include "engine/watch/judge.h"

#include "engine/facts/machine_paths.h"
#include "engine/facts/open_versions.h"
#include "specs/addons/accepted_fields.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

/// The last applied file, if it differs from the current one.
std::optional<ClusterSpec> applied_before(const AppliedSpec& applied, const AppliedSpec& newest,
                                          const WatchTime& time) {
  if (applied.spec.empty() || applied.spec == newest.spec) return {};
  Result<ClusterSpec> spec = spec_of(applied);
  if (!spec) return {};
  leave_out_ended(day_text(time.now_seconds), *spec);
  return without_machine_paths(*std::move(spec));
}

}  // namespace

JudgedLook judge(WatchState state, const JudgeInput& input, const WatchTime& time) {
  const Observed found = without_machine_paths(input.found);
  ClusterSpec counts = without_machine_paths(input.wanted);  // the spec that the cluster is compared with
  AppliedSpec newest = applied_spec(input.wanted, input.version);
  std::optional<ClusterSpec> before = applied_before(state.applied, newest, time);
  JudgedLook judged;
  judged.compared = compared_plan(counts, before, [&](const ClusterSpec& spec) { return make_plan(spec, found); });
  const auto& [plan, drift] = judged.compared;
  judged.changes = waiting_changes(plan, drift);
  judged.changes.version = input.version;
  const bool is_applied = judged.changes.things.empty() && judged.changes.is_known;
  if (before && !is_applied) counts = *std::move(before);

  const Overview overview = overview_of(with_running_versions(counts, found), found, plan);
  WatchLook look = watch_look(
      {.overview = overview, .plan = plan, .drift = drift, .found = found, .saw_live_objects = input.saw_live_objects});
  look.arguments = input.arguments;
  look.is_busy = input.is_busy;
  if (look.is_absent) state.applied = {};  // a new cluster with the same name starts afresh
  if (is_applied && !look.is_absent && !look.is_asleep) state.applied = std::move(newest);
  judged.state = watch_step(std::move(state), look, time);
  judged.may_change = !look.is_absent && !look.is_asleep && !look.is_busy && judged.state.settling_seconds == 0;
  return judged;
}

}  // namespace tbx
