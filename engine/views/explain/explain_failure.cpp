// How often an action is tried, and what happens if it still fails.
#include <algorithm>

#include <fmt/format.h>

#include "engine/run/execute.h"
#include "engine/run/job_deadline.h"
#include "engine/run/look.h"
#include "engine/views/explain/explain_parts.h"
#include "specs/base/some_of.h"

namespace tbx {
namespace {

constexpr std::size_t most_dependants = 3;

std::string skipped_text(const Plan& plan, ActionId id) {
  std::vector<ActionId> dependants = plan.graph.descendants({id});
  std::erase(dependants, id);
  if (dependants.empty()) return "nothing: no other action waits for this one";
  std::vector<std::string> ids;
  for (const ActionId each : dependants) ids.push_back(id_of(plan.actions[each]));
  return fmt::format("tbx skips only the {} that {} for this one: {}", counted(dependants.size(), "action"),
                     dependants.size() == 1 ? "waits" : "wait", some_of(ids, most_dependants));
}

}  // namespace

std::vector<ExplainedLine> attempts_at(const Op& op, const ClusterSpec& wanted, const Observed& found) {
  const ExecuteOptions options{.deadline_seconds = wanted.deadline_seconds,
                               .arch = wanted.arch.empty() ? found.host.arch : wanted.arch};
  const std::string name(traits_of(op).name);
  const double deadline = deadline_of(op, options);
  const std::string longest = may_take_longer(op, wanted)
                                  ? fmt::format("; extended to at most {} while the action makes progress",
                                                duration_text(most_deadlines * deadline))
                                  : "";
  const std::string from = wanted.deadline_seconds.contains(name)
                               ? fmt::format("the file's deadlines.{}", name)
                               : (options.arch == "arm64" ? "the default on ARM64" : "the default");
  return {
      {"deadline", fmt::format("{}, including all retries ({}){}", duration_text(deadline), from, longest)},
      {"tried", fmt::format("up to {} times if {} does not answer, takes too long or is busy. The pauses between the "
                            "attempts grow from {} to {}",
                            options.max_attempts, display_name(traits_of(op).system),
                            duration_text(options.first_delay_seconds), duration_text(options.max_delay_seconds))}};
}

std::vector<ExplainedLine> failure_of(const Plan& plan, ActionId id, const ClusterSpec& wanted) {
  const Op& op = plan.actions[id].op;
  std::vector<ExplainedLine> lines{
      {"not tried again", fmt::format("tbx does not simply retry the action if {} rejects it or its reply is lost; tbx "
                                      "first checks the cluster again",
                                      display_name(traits_of(op).system))},
      {"skipped", skipped_text(plan, id)},
      {"next apply", "checks the cluster again, and plans only what is left to do"}};
  if (const std::string loss = no_way_back(op, wanted); !loss.empty()) {
    lines.push_back({"can't be undone", loss, plan.actions[id].impact == Impact::data_loss ? Tone::bad : Tone::plain});
  }
  return lines;
}

}  // namespace tbx
