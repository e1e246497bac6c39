#include "engine/views/page/run_chart.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "engine/ops/op.h"
#include "engine/views/page/cluster_picture.h"
#include "engine/views/page/html.h"
#include "engine/views/page/lanes.h"
#include "engine/views/page/time_axis.h"

namespace tbx {
namespace {

/// Takes the op and the target from an ID such as "create-machine/lab-cp-01#2". An op of a newer tbx goes to the
/// cluster's lane.
LaneStep lane_step(const RunStep& step) {
  const std::size_t slash = std::min(step.id.find('/'), step.id.size());
  const std::string_view name = std::string_view(step.id).substr(0, slash);
  const auto row = std::ranges::find(all_ops.rows, name, &OpTraits::name);
  const std::string target = step.id.substr(std::min(slash + 1, step.id.size()));
  return {.kind = static_cast<std::size_t>(row - all_ops.rows.begin()),
          .target = target.substr(0, target.find('#')),
          .start = step.start};
}

class RunChart {
 public:
  RunChart(const RunRecord& run, double now_seconds) : run_(run), now_(now_seconds), axis_(end_of(run, now_seconds)) {
    for (const RunStep& step : run.steps) places_.push_back(lane_step(step));
  }

  std::string render() const {
    std::string out = axis_.open_chart();
    for (const Lane& lane : lanes_of(places_)) out += render_lane(lane);
    out += "</div>\n";
    if (now_ < 0) return out;
    return out +
           "<p class=\"key\" aria-hidden=\"true\"><span><i class=\"dot done\"></i>done</span>"
           "<span><i class=\"dot running\"></i>at work</span><span><i class=\"dot planned\"></i>to come</span></p>\n";
  }

 private:
  static double end_of(const RunRecord& run, double now) {
    double end = std::max(now, run.last_seconds);
    for (const RunStep& step : run.steps) end = std::max(end, step.end);
    return end;
  }

  const RunStep& step_of(ActionId id) const { return run_.steps[id]; }

  std::string render_lane(const Lane& lane) const {
    const auto done = std::ranges::count(lane.steps, StepState::done, [&](ActionId id) { return step_of(id).state; });
    const std::string name =
        lane.is_shared() ? fmt::format("{} nodes", lane.nodes) : html_text(without_cluster(run_.cluster, lane.name));
    const std::string present =
        now_ < 0 ? "" : fmt::format(R"(<i class="present" style="left:{:.2f}%"></i>)", axis_.share(now_));
    return fmt::format(
        "<details class=\"lane\" data-key=\"{0}\"><summary><span class=\"name\" title=\"{0}\">{1}<small> "
        "{2}/{3}</small>"
        "</span><span class=\"track\" aria-hidden=\"true\">{4}{5}</span></summary><ol>{6}</ol></details>\n",
        html_text(lane.name), name, done, lane.steps.size(), lane.is_shared() ? render_band(lane) : render_bars(lane),
        present, lane.is_shared() ? render_kinds(lane) : render_steps(lane));
  }

  std::string_view css_of(const RunStep& step) const {
    switch (step.state) {
      case StepState::done:
        return "done";
      case StepState::running:
        return now_ < 0 ? "failed" : "running";  // a step that was running when its run was cut off
      case StepState::failed:
      case StepState::refused:
        return "failed";
      case StepState::waiting:
      case StepState::skipped:
        break;
    }
    return "planned";
  }

  std::string render_bars(const Lane& lane) const {
    std::string out;
    for (const ActionId id : lane.steps) {
      const RunStep& step = step_of(id);
      if (step.start < 0 || step.end < step.start) continue;
      const bool is_wait = places_[id].kind < all_ops.rows.size() && all_ops.rows.at(places_[id].kind).is_wait();
      const double split = step.state == StepState::running && now_ >= 0 ? std::max(now_, step.start) : step.end;
      if (split < step.end) out += axis_.box(is_wait ? "bar planned still" : "bar planned", split, step.end);
      out += fmt::format(R"(<i class="bar {}{}" style="left:{:.2f}%;width:{:.2f}%" title="{}"></i>)", css_of(step),
                         is_wait ? " still" : "", axis_.share(step.start), axis_.share(split - step.start),
                         html_text(fmt::format("{}, {}", step.title, rough_duration(step.end - step.start))));
    }
    return out;
  }

  /// Draws a lane that many nodes share: one band for the finished steps, and one for those to come.
  std::string render_band(const Lane& lane) const {
    double start = -1;
    double done = -1;
    double end = -1;
    for (const ActionId id : lane.steps) {
      const RunStep& step = step_of(id);
      if (step.start < 0) continue;
      start = start < 0 ? step.start : std::min(start, step.start);
      end = std::max(end, step.end);
      if (step.state != StepState::waiting) done = std::max(done, now_ < 0 ? step.end : std::min(step.end, now_));
    }
    if (start < 0) return "";
    return (done > start ? axis_.box("bar done", start, done) : "") +
           (end > std::max(start, done) ? axis_.box("bar planned", std::max(start, done), end) : "");
  }

  static std::string render_item(double at, StepState state, const std::string& inside) {
    const StepLook look = look_of(state);
    return fmt::format(R"(<li><span class="at">{}</span>{}<div>{}</div></li>)", at < 0 ? "" : clock_text(at),
                       html_mark(look.sign, look.word), inside);
  }

  std::string render_steps(const Lane& lane) const {
    std::string out;
    for (const ActionId id : lane.steps) {
      const RunStep& step = step_of(id);
      out += render_item(
          step.start, step.state,
          html_text(step.title) + (step.note.empty() ? "" : fmt::format("<small>{}</small>", html_text(step.note))));
    }
    return out;
  }

  std::string render_kinds(const Lane& lane) const {
    struct Count {
      std::size_t all = 0;
      std::size_t done = 0;
    };
    std::vector<std::pair<std::string_view, Count>> kinds;
    for (const ActionId id : lane.steps) {
      const std::string_view name = std::string_view(step_of(id).id).substr(0, step_of(id).id.find('/'));
      auto kind = std::ranges::find(kinds, name, &std::pair<std::string_view, Count>::first);
      if (kind == kinds.end()) kind = kinds.insert(kinds.end(), {name, {}});
      ++kind->second.all;
      if (step_of(id).state == StepState::done) ++kind->second.done;
    }
    std::string out;
    for (const auto& [name, count] : kinds) {
      const StepState state = count.done == count.all ? StepState::done : StepState::waiting;
      out += render_item(-1, state, fmt::format("{}: {} of {}", html_text(name), count.done, count.all));
    }
    return out;
  }

  const RunRecord& run_;
  double now_;
  TimeAxis axis_;
  std::vector<LaneStep> places_;  ///< one entry for each step of the run
};

}  // namespace

StepLook look_of(StepState state) {
  switch (state) {
    case StepState::waiting:
      return {Sign::later, "to come"};
    case StepState::running:
      return {Sign::busy, "at work"};
    case StepState::done:
      return {Sign::ok, "done"};
    case StepState::failed:
      return {Sign::down, "failed"};
    case StepState::refused:
      return {Sign::refused, "refused"};
    case StepState::skipped:
      break;
  }
  return {Sign::later, "left out"};
}

std::string run_chart(const RunRecord& run, double now_seconds) { return RunChart(run, now_seconds).render(); }

}  // namespace tbx
