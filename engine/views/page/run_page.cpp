#include "engine/views/page/run_page.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "engine/views/page/html.h"
#include "engine/views/page/page_frame.h"
#include "engine/views/page/run_chart.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

constexpr std::size_t longest_list = 12;

class RunPage {
 public:
  explicit RunPage(RunView view) : view_(std::move(view)), run_(view_.run) {
    foresee(run_, view_.now_seconds);
    if (view_.is_under_way) return;
    for (RunStep& step : run_.steps) {
      if (step.state == StepState::running) step.end = view_.now_seconds;  // the run was cut off during this step
    }
  }

  std::string render() const {
    const std::string aside = render_list(view_.is_under_way ? "Just now" : "What it was doing", {StepState::running}) +
                              render_list("What did not succeed", {StepState::failed, StepState::refused});
    // The lists change constantly. The chart comes first and keeps its width during a run, so that it never jumps.
    const bool is_wide = !view_.is_under_way && aside.empty();
    return framed_page(
        {.title = headline(),
         .sign = state(),
         .header = fmt::format("<p><b>{}</b></p><p>Began at {}</p>", html_text(run_.cluster), html_time(run_.began_at)),
         .contents = fmt::format("{}<section class=\"cluster\"><h2>Step by step</h2>\n{}<p class=\"tip\">Click a row "
                                 "to see its steps.</p></section>\n{}",
                                 render_verdict(), run_chart(run_, view_.is_under_way ? view_.now_seconds : -1),
                                 is_wide ? "" : "<aside>\n" + aside + "</aside>\n"),
         .is_wide = is_wide,
         .renews_itself = true});
  }

 private:
  Sign state() const {
    if (view_.is_under_way) return run_.count(StepState::failed) > 0 ? Sign::differs : Sign::busy;
    return run_.end && run_.end->exit_code == ExitCode::done ? Sign::ok : Sign::down;
  }

  std::string headline() const {
    const std::string done = fmt::format("{} of {} steps are done", run_.count(StepState::done), run_.size());
    if (view_.is_under_way && run_.is_looking)
      return fmt::format("{} is checking what is left to do.", run_.short_command());
    if (view_.is_under_way) return fmt::format("{} is running: {}.", run_.short_command(), done);
    if (!run_.end) return fmt::format("{} was interrupted: {}.", run_.short_command(), done);
    if (run_.end->exit_code == ExitCode::done) return fmt::format("{}: everything was done.", run_.short_command());
    if (run_.end->exit_code == ExitCode::interrupted)
      return fmt::format("{} was stopped: {}.", run_.short_command(), done);
    return fmt::format("{} did not get everything done.", run_.short_command());
  }

  std::string lead() const {
    if (!view_.is_under_way) {
      std::string took = fmt::format("It took {}.", rough_duration(run_.last_seconds));
      if (run_.end && run_.end->exit_code == ExitCode::done) return took;
      return fmt::format("{}To continue from there: <code>{}</code>",
                         run_.end ? html_text(run_.end->text) + "<br>" : "",
                         html_text(fmt::format("tbx apply {}", view_.arguments)));
    }
    double end = 0;
    for (const RunStep& step : run_.steps) end = std::max(end, step.end);
    const std::string left = end > view_.now_seconds && !run_.is_looking
                                 ? fmt::format(", about {} to go", rough_duration(end - view_.now_seconds))
                                 : "";
    return fmt::format("For {}{}.", rough_duration(view_.now_seconds), left);
  }

  std::string render_verdict() const {
    constexpr double hundred = 100;
    const double share = run_.size() == 0 ? 0
                                          : hundred * static_cast<double>(run_.count(StepState::done)) /
                                                static_cast<double>(run_.size());
    return fmt::format(
        "<section class=\"verdict {}\">{}<div><h1>{}</h1><p>{}</p><span class=\"far\" aria-hidden=\"true\"><i "
        "style=\"width:{:.1f}%\"></i></span></div></section>\n",
        class_of(state()), html_mark(state()), html_text(headline()), lead(), share);
  }

  std::string render_list(std::string_view title, std::initializer_list<StepState> states) const {
    std::string items;
    std::size_t found = 0;
    for (const RunStep& step : run_.steps) {
      if (step.round != run_.round || std::ranges::find(states, step.state) == states.end()) continue;
      if (++found > longest_list) continue;
      const StepLook look = look_of(step.state);
      const std::string since =
          step.state == StepState::running ? "for " + rough_duration(view_.now_seconds - step.start) : "";
      const std::string_view between = since.empty() || step.note.empty() ? "" : ": ";
      items += fmt::format("<li>{}<div>{}<small>{}{}{}</small></div></li>", html_mark(look.sign, look.word),
                           html_text(step.title), since, between, html_text(step.note));
    }
    if (found > longest_list) items += fmt::format("<li><div>and {} more</div></li>", found - longest_list);
    return items.empty() ? "" : fmt::format("<section><h2>{}</h2><ul>{}</ul></section>\n", title, items);
  }

  RunView view_;
  RunRecord& run_;
};

}  // namespace

std::string run_page(RunView view) { return RunPage(std::move(view)).render(); }

}  // namespace tbx
