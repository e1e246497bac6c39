#include "cli/commands/watch/published.h"

#include <fmt/format.h>

#include <algorithm>

#include "cli/commands/observe/snapshot_file.h"
#include "engine/facts/digest.h"
#include "engine/facts/open_versions.h"
#include "engine/facts/shareable.h"
#include "specs/base/described.h"
#include "specs/base/markdown_text.h"
#include "specs/base/text_layout.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

std::string hours_text(const Hours& hours) {
  constexpr int minutes = 60;
  return fmt::format("{:02}:{:02} and {:02}:{:02}", hours.from / minutes, hours.from % minutes, hours.until / minutes,
                     hours.until % minutes);
}

std::string limits_text(const Limits& limits) {
  if (!limits.may) return "tbx does not apply merged changes by itself: run `tbx apply` after each merge.";
  const std::string what = *limits.may == Impact::in_place ? "that restart no node" : "that restart one node at a time";
  const std::string when = limits.between ? " between " + hours_text(*limits.between) : "";
  return fmt::format(
      "After a merge, tbx automatically applies changes {}{}. All other changes wait until somebody runs `tbx apply`.",
      what, when);
}

}  // namespace

std::string state_page(const Overview& overview, const WatchState& state, const Limits& limits, const LocalTime& time) {
  std::string page =
      fmt::format("# {}\n\n**{}**\n\n", markdown_text(overview.cluster), markdown_text(overview.sentence));
  const bool has_findings = std::ranges::any_of(state.findings, &LastingTrouble::is_open);
  if (has_findings) page += "| what | how | since |\n|---|---|---|\n";
  for (const LastingTrouble& finding : state.findings) {
    if (!finding.is_open) continue;
    page += fmt::format("| {} | {} | {} |\n", markdown_code(finding.thing), markdown_text(finding.text),
                        minute_text(finding.since_seconds));
  }
  if (has_findings) page += "\n";
  if (!state.branch.good.empty()) {
    const bool is_applied = state.applied.version == state.branch.good;
    page += fmt::format("Commit {} is {}. ", markdown_code(short_id(state.branch.good)),
                        is_applied ? "applied" : "not applied yet");
  }
  page += limits_text(limits) + "\n\n";
  page +=
      fmt::format("This is the state of the cluster at {}. To make a plan from it, without access to the cluster:\n\n",
                  minute_text(time.now_seconds));
  page += fmt::format(
      "    git show origin/tbx/{}:snapshot.json > snapshot.json\n"
      "    tbx plan cluster.yaml --from snapshot.json\n",
      overview.cluster);
  return page;
}

Status publish_state(const GitBranch& git, const SeenCluster& seen, WatchState& state, const LocalTime& time) {
  const ClusterSpec wanted = with_running_versions(seen.wanted, seen.found);
  const Overview overview = overview_of(wanted, seen.found, seen.plan);
  const Observed found = shareable(seen.found, seen.wanted.name);
  const std::string digest = observed_digest(found) + " " + overview.sentence + " " + state.applied.version;
  BranchState& branch = state.branch;
  if (digest == branch.pushed_digest && time.now_seconds - branch.pushed_seconds < day_seconds) return {};
  const std::string& cluster = overview.cluster;
  Status pushed = git.publish("tbx/" + cluster,
                              {{"README.md", state_page(overview, state, seen.arguments.limits, time)},
                               {"snapshot.json", snapshot_document(cluster, seen.found)}},
                              fmt::format("{} as seen at {}", cluster, minute_text(time.now_seconds)));
  if (!pushed) return pushed;
  branch.pushed_digest = digest;
  branch.pushed_seconds = time.now_seconds;
  return {};
}

}  // namespace tbx
