#include "cli/commands/status/brief_status.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/views/status/overview.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

bool is_well(const Overview& overview, const Plan& plan) {
  return plan.converged() && overview.life == Life::running && !overview.is_down &&
         std::ranges::all_of(overview.systems, &SystemOverview::is_observable) &&
         std::ranges::all_of(overview.things,
                             [](const ThingOverview& thing) { return thing.is_well() || !thing.is_wanted; });
}

/// "2 nodes, 4 addons, 4 routes"
std::string counts_of(const Overview& overview) {
  std::vector<std::string> counts;
  for (const auto& [kind, noun] : {std::pair{ThingKind::node, "node"}, std::pair{ThingKind::addon, "addon"},
                                   std::pair{ThingKind::route, "route"}}) {
    const auto count = std::ranges::count(overview.things, kind, &ThingOverview::kind);
    if (count > 0) counts.push_back(counted(static_cast<std::size_t>(count), noun));
  }
  return fmt::format("{}", fmt::join(counts, ", "));
}

std::string nodes_text(std::size_t count, const NodeSpec& first) {
  if (first.role == Role::control_plane) return counted(count, "control plane");
  return first.pool == "worker" ? counted(count, "worker")
                                : fmt::format("{} of {}", counted(count, "node"), printable(first.pool));
}

/// Returns a text such as "1 control plane: 4Gi memory, 20Gi disk; 2 workers: 8Gi memory, 40Gi disk each". The sizes
/// come from the file, since the cluster matches it.
std::string costs_of(const ClusterSpec& wanted) {
  std::vector<std::string> costs;
  for (auto first = wanted.nodes.begin(); first != wanted.nodes.end();) {
    const auto last =
        std::find_if(first, wanted.nodes.end(), [&](const NodeSpec& node) { return node.pool != first->pool; });
    const auto count = static_cast<std::size_t>(last - first);
    costs.push_back(fmt::format("{}: {} memory, {}Gi disk{}", nodes_text(count, *first), memory_text(first->memory_mib),
                                first->disk_gib, count > 1 ? " each" : ""));
    first = last;
  }
  return fmt::format("{}", fmt::join(costs, "; "));
}

}  // namespace

std::string brief_status(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                         const StatusOptions& options, const std::string& kubeconfig) {
  if (plan.is_of_sleeper()) return asleep_text(Ownership(wanted, found), options.arguments) + '\n';
  const Overview overview = overview_of(wanted, found, plan);
  if (!is_well(overview, plan)) return {};
  const std::string next = wanted.routes.empty() ? fmt::format("tbx kubeconfig {} --merge", options.arguments)
                                                 : fmt::format("tbx open {}", options.arguments);
  std::string text;
  append_wrapped(text, painted(Ink::green, printable(wanted.name), options.style) + " ",
                 fmt::format("runs and matches its file: {} (--details lists them)", counts_of(overview)),
                 options.style);
  append_wrapped(text, "", costs_of(wanted), options.style);
  append_wrapped(text, "", printable(fmt::format("kubeconfig: {}. Next: {}", kubeconfig, next)), options.style);
  return text;
}

std::string troubles_in_brief(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                              const StatusOptions& options) {
  constexpr std::size_t most_lines = 12;
  const Overview overview = overview_of(wanted, found, plan);
  std::string text = moved_network_text(found, options);
  append_wrapped(text, "", overview.sentence, options.style);
  std::vector<const ThingOverview*> troubles;
  std::size_t width = 0;
  for (const ThingOverview& thing : overview.things) {
    if (!thing.is_wanted || thing.is_well()) continue;
    troubles.push_back(&thing);
    width = std::max(width, display_width(printable(thing.name)));
  }
  for (std::size_t i = 0; i < std::min(troubles.size(), most_lines); ++i) {
    const ThingOverview& thing = *troubles[i];
    const std::string& why = thing.reason.empty() ? thing.label : thing.reason;  // a cordoned node has no reason
    const std::string line = fmt::format("  {}  {}", padded(printable(thing.name), width), why);
    text += shortened(line, static_cast<std::size_t>(options.style.width), options.style) + '\n';
  }
  if (troubles.size() > most_lines) text += fmt::format("  and {} more\n", troubles.size() - most_lines);
  const std::size_t steps = plan.actions.size() + plan.refused.size();
  if (steps > 0 && overview.life != Life::absent) {
    text += fmt::format("{}. To see the plan:\n", counted(steps, "step is needed", "steps are needed"));
    text += printable(fmt::format("  tbx plan {}", options.arguments)) + '\n';
  }
  return text;
}

}  // namespace tbx
