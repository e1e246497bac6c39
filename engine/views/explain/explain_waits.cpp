// What an action waits for, and which actions wait for it.
#include <span>

#include <fmt/format.h>

#include "engine/plan/schedule.h"
#include "engine/views/explain/explain_parts.h"
#include "engine/views/plan/render_totals.h"

namespace tbx {
namespace {

void list_actions(const Plan& plan, const char* label, std::span<const ActionId> ids, const char* nobody,
                  std::vector<ExplainedLine>& lines) {
  if (ids.empty()) lines.push_back({label, nobody});
  for (std::size_t i = 0; i < ids.size() && i < most_listed_actions; ++i) {
    lines.push_back({label, id_of(plan.actions[ids[i]])});
  }
  if (ids.size() > most_listed_actions)
    lines.push_back({label, fmt::format("and {} more", ids.size() - most_listed_actions)});
}

}  // namespace

std::vector<ExplainedLine> waits_of(const Plan& plan, ActionId id) {
  std::vector<ExplainedLine> lines;
  list_actions(plan, "waits for", plan.graph.before(id), "nothing: this action can start at once", lines);
  list_actions(plan, "needed by", plan.graph.after(id), "nothing", lines);
  const std::vector<double> seconds = estimated_seconds(plan);
  const std::vector<ActionId> chain = plan.graph.longest_chain_through(id, seconds);
  double seconds_before = 0;
  double seconds_after = 0;
  for (const ActionId step : chain) {
    if (step != id) (step < id ? seconds_before : seconds_after) += seconds[step];
  }
  lines.push_back({"longest chain",
                   fmt::format("{}: {}", counted(chain.size(), "step"), chain_text(plan, chain, {.ascii = true}))});
  lines.push_back(
      {"time", fmt::format("about {} until it starts, {} for the action itself, {} for the steps after it",
                           duration_text(seconds_before), duration_text(seconds[id]), duration_text(seconds_after))});
  return lines;
}

}  // namespace tbx
