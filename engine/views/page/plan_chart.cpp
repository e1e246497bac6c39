#include "engine/views/page/plan_chart.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/views/page/cluster_picture.h"
#include "engine/views/page/html.h"
#include "engine/views/page/lanes.h"
#include "engine/views/page/time_axis.h"
#include "engine/views/plan/plan_outline.h"
#include "engine/views/plan/render_text.h"
#include "engine/views/plan/shown_change.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

struct Kind {
  std::string_view name;  ///< the kind's class in the style sheet
  std::string_view word;
};

/// The kinds of steps, in the order of the chart's legend. A bar of several steps gets the colour of the latest kind in
/// this list.
constexpr std::array kinds{Kind{"wait", "waits"},       Kind{"create", "new"},       Kind{"change", "changes in place"},
                           Kind{"remove", "goes"},      Kind{"restart", "restarts"}, Kind{"disrupt", "pods move"},
                           Kind{"loss", "data is lost"}};

std::size_t kind_of(const Action& action) {
  constexpr std::size_t restart = 4;
  if (action.impact >= Impact::restart) {
    return restart + static_cast<std::size_t>(action.impact) - static_cast<std::size_t>(Impact::restart);
  }
  switch (verb_of(action)) {
    case Verb::wait:
      return 0;
    case Verb::create:
      return 1;
    case Verb::change:
      return 2;
    case Verb::remove:
      break;
  }
  return 3;
}

class Chart {
 public:
  Chart(const Plan& plan, const Timeline& timeline)
      : plan_(plan),
        timeline_(timeline),
        axis_(timeline.total_seconds),
        lanes_(lanes_of(plan, timeline)),
        chain_(lanes_.size()) {
    draw_chain();
  }

  std::string render() const {
    std::string out = axis_.open_chart();
    for (std::size_t lane = 0; lane < lanes_.size(); ++lane) out += render_lane(lane);
    return out + "</div>\n" + render_key();
  }

 private:
  double share(double seconds) const { return axis_.share(seconds); }

  std::string box(std::string_view css, double start, double end) const { return axis_.box(css, start, end); }

  /// Draws the longest chain as a line. Each lane holds its own part of the line, so no script is needed.
  void draw_chain() {
    const std::vector<ChainStretch> stretches = chain_over(lanes_, timeline_);
    for (std::size_t i = 0; i < stretches.size(); ++i) {
      const ChainStretch& here = stretches[i];
      chain_[here.lane] += box("line", here.start, here.end);
      if (i == 0) continue;
      const std::size_t before = stretches[i - 1].lane;
      const auto [upper, lower] = std::minmax(before, here.lane);
      for (std::size_t lane = upper; lane <= lower; ++lane) {
        const std::string_view part = lane == upper ? "below" : lane == lower ? "above" : "through";
        chain_[lane] += fmt::format(R"(<i class="drop {}" style="left:{:.2f}%"></i>)", part, share(here.start));
      }
    }
  }

  std::string render_lane(std::size_t index) const {
    const Lane& lane = lanes_[index];
    const std::string name =
        lane.is_shared() ? fmt::format("{} nodes alike", lane.nodes) : without_cluster(plan_.cluster, lane.name);
    double end = 0;
    for (const ActionId id : lane.steps) end = std::max(end, timeline_.end_of(id));
    const std::string span =
        timeline_.starts_at_all(lane.steps.front())
            ? fmt::format("from {} to {}", clock_text(timeline_.starts[lane.steps.front()]), clock_text(end))
            : "blocked";
    return fmt::format(
        "<details class=\"lane\" data-key=\"{0}\"><summary><span class=\"name\" title=\"{0}\">{1}</span>"
        "<span class=\"spoken\">: {2}, {3}</span>"
        "<span class=\"track\" aria-hidden=\"true\">{4}{5}</span></summary><ol>{6}</ol></details>\n",
        html_text(lane.name), html_text(name), counted(lane.steps.size(), "step"), span,
        lane.is_shared() ? render_band(lane) : render_bars(lane), chain_[index],
        lane.is_shared() ? render_shared_steps(lane) : render_steps(lane));
  }

  /// Draws the time in which a restarting node runs nothing: from the first step that disturbs it until it is back.
  std::string render_away(const Lane& lane) const {
    double start = -1;
    double end = -1;
    for (const ActionId id : lane.steps) {
      const Action& action = plan_.actions[id];
      if (!is_about_node(action.op) || !timeline_.starts_at_all(id)) continue;
      if (start < 0 && action.impact >= Impact::restart) start = timeline_.starts[id];
      if (start >= 0 && verb_of(action) == Verb::wait) end = timeline_.end_of(id);
    }
    if (end <= start) return "";
    constexpr double widest_without_text = 12;
    const std::string text = share(end - start) > widest_without_text ? "away " + rough_duration(end - start) : "";
    return fmt::format(R"(<i class="away" style="left:{:.2f}%;width:{:.2f}%">{}</i>)", share(start), share(end - start),
                       text);
  }

  std::string render_bars(const Lane& lane) const {
    std::string out = render_away(lane);
    for (const ActionId id : lane.steps) {
      if (!timeline_.starts_at_all(id)) continue;
      const Action& action = plan_.actions[id];
      const double width = share(timeline_.seconds[id]);
      const std::string_view op = traits_of(action.op).name;
      const std::string_view word = op.substr(0, op.find('-'));
      constexpr double pixels_a_share = 8.5;
      constexpr double pixels_a_letter = 6.5;
      const bool fits =
          kind_of(action) != 0 && width * pixels_a_share > pixels_a_letter * (static_cast<double>(word.size()) + 2);
      out += fmt::format(
          R"(<i class="bar {}" data-id="{}" data-after="{}" style="left:{:.2f}%;width:{:.2f}%" title="{}">{}</i>)",
          kinds[kind_of(action)].name, id, ids_before(id), share(timeline_.starts[id]), width,
          html_text(fmt::format("{}, at {} for {}", describe(action.op), clock_text(timeline_.starts[id]),
                                rough_duration(timeline_.seconds[id]))),
          fits ? word : "");
    }
    return out;
  }

  std::string ids_before(ActionId id) const { return fmt::format("{}", fmt::join(plan_.graph.before(id), " ")); }

  std::string render_band(const Lane& lane) const {
    std::size_t kind = 0;
    double end = 0;
    for (const ActionId id : lane.steps) {
      kind = std::max(kind, kind_of(plan_.actions[id]));
      end = std::max(end, timeline_.end_of(id));
    }
    const double start = timeline_.starts[lane.steps.front()];
    return start < 0 ? "" : box(fmt::format("bar band {}", kinds[kind].name), start, end);
  }

  static std::string render_step(std::string_view time, std::size_t kind, std::string_view rest) {
    return fmt::format(R"(<li><span class="at">{}</span><i class="dot {}"></i><div>{}</div></li>)", time,
                       kinds[kind].name, rest);
  }

  std::string render_steps(const Lane& lane) const {
    std::string out;
    std::string_view reason_before;
    for (const ActionId id : lane.steps) {
      const Action& action = plan_.actions[id];
      const bool is_named = target_of(action.op) == lane.name;
      std::string text = html_text(is_named ? title_without_target(action.op) : describe(action.op));
      if (const std::string_view label = label_of(action.impact); !label.empty()) {
        text += fmt::format(" <strong>{}</strong>", label);
      }
      if (!only_comes_or_goes(action)) text += render_changes(action.changes);
      if (action.reason != reason_before) text += fmt::format("<small>{}</small>", html_text(action.reason));
      reason_before = action.reason;
      const bool starts = timeline_.starts_at_all(id);
      out += render_step(starts ? clock_text(timeline_.starts[id]) : "blocked", kind_of(action), text);
    }
    return out;
  }

  static std::string render_changes(const std::vector<Change>& changes) {
    constexpr std::size_t most = 12;
    constexpr std::size_t width = 60;
    std::string out;
    for (std::size_t i = 0; i < std::min(most, changes.size()); ++i) {
      const Change& change = changes[i];
      const auto [from, to] = shown_change(change.from, change.to, width, {});
      out += fmt::format("<code>{} {} &#8594; {}</code>", html_text(change.field), html_text(from), html_text(to));
    }
    if (changes.size() > most) out += fmt::format("<small>and {} more</small>", changes.size() - most);
    return out;
  }

  /// Lists the steps of a shared lane: each kind once, as the first node runs it.
  std::string render_shared_steps(const Lane& lane) const {
    std::string out;
    std::set<std::size_t> told;
    for (const ActionId id : lane.steps) {
      const Action& action = plan_.actions[id];
      if (!told.insert(action.op.index()).second) continue;
      out += render_step(timeline_.starts_at_all(id) ? clock_text(timeline_.starts[id]) : "blocked", kind_of(action),
                         html_text(title_without_target(action.op)));
    }
    return out;
  }

  std::string render_key() const {
    std::set<std::size_t> used;
    for (const Action& action : plan_.actions) used.insert(kind_of(action));
    std::string out = R"(<p class="key" aria-hidden="true">)";
    for (const std::size_t kind : used) {
      out += fmt::format(R"(<span><i class="dot {}"></i>{}</span>)", kinds[kind].name, kinds[kind].word);
    }
    return out +
           "<span><i class=\"dot line\"></i>the longest chain of steps, which decides how long it all "
           "takes</span></p>\n";
  }

  const Plan& plan_;
  const Timeline& timeline_;
  TimeAxis axis_;
  std::vector<Lane> lanes_;
  std::vector<std::string> chain_;  ///< for each lane, the HTML of its part of the longest chain
};

}  // namespace

std::string plan_chart(const Plan& plan, const Timeline& timeline) { return Chart(plan, timeline).render(); }

}  // namespace tbx
