// Chooses the renderer.
#include "cli/commands/plan/plan_output.h"

#include <algorithm>
#include <array>
#include <future>

#include "cli/commands/observe/facts_age.h"
#include "cli/commands/plan/plan_comment.h"
#include "cli/commands/status/cluster_page.h"
#include "engine/plan/plan_json.h"
#include "engine/plan/schedule.h"
#include "engine/views/plan/render_dot.h"
#include "engine/views/plan/render_text.h"
#include "specs/base/assertion.h"
#include "specs/spec_json.h"

namespace tbx {
namespace {

std::vector<ActionId> chain_of(const Plan& plan) { return plan.graph.longest_chain(estimated_seconds(plan)); }

std::string plan_as_text(const PlanView& view) { return plan_text(view.plan, view.wanted, view.streams, view.times); }

std::string plan_as_json(const PlanView& view) {
  // The digests and the timeline are both slow for a large cluster, so they are computed at the same time.
  auto digests = std::async(std::launch::async, [&] {
    if (view.digests != nullptr) return *view.digests;
    return PlanDigests{.spec_digest = spec_digest(view.wanted), .observed_digest = observed_digest(view.found)};
  });
  const Timeline timeline = timeline_of(view.plan);
  return plan_to_json(view.plan, digests.get(), &timeline);
}

std::string plan_as_markdown(const PlanView& view) {
  return plan_comment(view.plan, simulated_makespan(view.plan), age_of_facts(view.taken_at));
}

std::string plan_as_dot(const PlanView& view) {
  return plan_to_dot(view.plan,
                     {.estimate_seconds = simulated_makespan(view.plan), .longest_chain = chain_of(view.plan)});
}

std::string plan_as_page(const PlanView& view) {
  return cluster_page({.wanted = view.wanted,
                       .found = view.found,
                       .arguments = view.arguments,
                       .is_of_now = view.is_of_now,
                       .applied = view.applied,
                       .folder = view.folder,
                       .times = view.times});
}

struct PlanFormat {
  std::string_view name;
  std::string (*document)(const PlanView& view);
  bool is_published = false;
};

/// One row for each choice of `tbx plan --format`.
constexpr std::array plan_formats{PlanFormat{"text", plan_as_text}, PlanFormat{"json", plan_as_json},
                                  PlanFormat{"markdown", plan_as_markdown, true}, PlanFormat{"dot", plan_as_dot, true},
                                  PlanFormat{"html", plan_as_page, true}};

const PlanFormat& format_named(std::string_view name) {
  const auto* format = std::ranges::find(plan_formats, name, &PlanFormat::name);
  TBX_ASSERT(format != plan_formats.end(), "tbx does not know the format that --format names");
  return *format;
}

}  // namespace

std::string plan_document(const PlanView& view, std::string_view format) { return format_named(format).document(view); }

bool is_published(std::string_view format) { return format_named(format).is_published; }

std::string plan_text(const Plan& plan, const ClusterSpec& wanted, const Streams& streams, const HostTimes& times) {
  return plan_to_text(
      plan,
      {.style = style_of(streams, streams.out_terminal),
       .estimate_seconds = simulated_makespan(plan, 0, times),
       .megabytes = megabytes_to_come(plan),
       .line_mbit = times.seconds.empty() ? times.line_mbit : 0,
       .control_planes = static_cast<int>(std::ranges::count(wanted.nodes, Role::control_plane, &NodeSpec::role))});
}

}  // namespace tbx
