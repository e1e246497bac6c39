#include "engine/views/page/page.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "engine/plan/timeline.h"
#include "engine/run/look.h"
#include "engine/views/page/cluster_picture.h"
#include "engine/views/page/differences.h"
#include "engine/views/page/history.h"
#include "engine/views/page/html.h"
#include "engine/views/page/page_frame.h"
#include "engine/views/page/plan_chart.h"
#include "engine/views/plan/render_text.h"
#include "engine/views/plan/render_totals.h"
#include "engine/views/plan/user_notices.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

constexpr std::size_t most = 12;  ///< the most entries in a side list, and the most fields in one entry

class Page {
 public:
  explicit Page(const PageInput& input)
      : input_(input),
        overview_(input.overview),
        plan_(input.plan),
        differences_(differences_by_target(input.drift, false)),
        edits_(differences_by_target(input.drift, true)),
        timeline_(timeline_of(input.plan, 0, input.times)) {}

  std::string render() const {
    const Sign sign = state();
    const std::string aside = render_refused() + render_unknown() + render_differences() + render_accepted() +
                              render_history(input_.runs, input_.troubles);
    return framed_page(
        {.title = headline(),
         .sign = sign,
         .header = render_top(),
         .contents = fmt::format("{}<section class=\"cluster\" aria-label=\"The cluster\">\n{}</section>\n"
                                 "{}{}",
                                 render_verdict(sign), cluster_picture(overview_, input_.drift),
                                 aside.empty() ? "" : "<aside>\n" + aside + "</aside>\n", render_plan()),
         .is_wide = aside.empty(),
         .renews_itself = input_.renews_itself});
  }

 private:
  bool any_not_ready(bool is_there) const {
    return std::ranges::any_of(overview_.things, [&](const ThingOverview& thing) {
      const bool exists = thing.is_there || thing.kind == ThingKind::route;
      return thing.is_wanted && thing.state == Readiness::not_ready && exists == is_there;
    });
  }

  /// The sign of the whole page, which also colours its tab.
  Sign state() const {
    if (overview_.life == Life::absent) return Sign::absent;
    if (overview_.life == Life::asleep) return Sign::asleep;
    if (overview_.life == Life::unknown) return Sign::unknown;
    if (overview_.is_down || any_not_ready(true)) return Sign::down;  // a missing thing may just be new in the file
    if (input_.drift.has_changed_cluster()) return Sign::differs;
    if (!edits_.empty() || !input_.drift.refused.empty()) return Sign::edited;
    return plan_.complete() ? Sign::ok : Sign::unknown;
  }

  std::string headline() const {
    const Sign sign = state();
    if (sign == Sign::ok) return overview_.sentence + " It matches its file.";
    if (sign == Sign::edited) return overview_.sentence + " The cluster file was edited since the last apply.";
    if (sign != Sign::differs) return overview_.sentence;
    const std::size_t things = differences_.size();
    return things == 0 || any_not_ready(false)
               ? overview_.sentence
               : fmt::format("{} {} from {}.", overview_.sentence, counted(things, "thing differs", "things differ"),
                             edits_.empty() ? "its file" : "what was applied last");
  }

  std::string render_top() const {
    const std::string looked =
        input_.look_seconds == 0 ? "" : fmt::format("<p>Looked at {}</p>", html_time(input_.look_seconds));
    const std::string talos =
        overview_.talos_version.empty() ? "" : " &#183; Talos " + html_text(overview_.talos_version);
    return fmt::format("<p><b>{}</b>{}</p>{}", html_text(overview_.cluster), talos, looked);
  }

  std::string command(std::string_view name) const {
    return fmt::format("<code>{}</code>", html_text(fmt::format("tbx {} {}", name, input_.arguments)));
  }

  std::string lead() const {
    if (plan_.is_of_sleeper()) return command("start") + " starts it again.";
    if (plan_.converged()) return "There is nothing to do.";
    if (plan_.actions.empty()) return "There are changes to apply, but all of them are blocked (tbx plan shows why).";
    return fmt::format("{} {} in about {}.", command("apply"),
                       overview_.life == Life::absent ? "makes it" : "makes it match its file",
                       rough_duration(timeline_.total_seconds));
  }

  /// Renders the same notices as the text plan, except the estimated time, which lead() already gives.
  std::string render_notices() const {
    if (plan_.actions.empty()) return "";
    std::string items;
    for (const std::string& notice : notices_of(plan_, {.style = {}})) {
      items += fmt::format("<li>{}</li>", html_text(notice));
    }
    return items.empty() ? "" : fmt::format("<ul>{}</ul>", items);
  }

  std::string render_verdict(Sign sign) const {
    return fmt::format("<section class=\"verdict {}\">{}<div><h1>{}</h1><p>{}</p>{}</div></section>\n", class_of(sign),
                       html_mark(sign), html_text(headline()), lead(), render_notices());
  }

  static std::string render_list(std::string_view title, std::string_view items, std::string_view kind = "") {
    return items.empty() ? ""
                         : fmt::format("<section{}><h2>{}</h2><ul>{}</ul></section>\n",
                                       kind.empty() ? "" : fmt::format(" class=\"{}\"", kind), title, items);
  }

  std::string render_refused() const {
    std::string items;
    for (const Refused& refused : plan_.refused) {
      items += fmt::format("<li>{}<div><b>{}</b><small>{} ({})</small></div></li>", html_mark(Sign::refused),
                           html_text(describe(refused.op)), html_text(refused.reason), html_text(refused.rule));
    }
    return render_list("A safety rule refuses", items);
  }

  std::string render_unknown() const {
    std::string items;
    for (const Unknown& unknown : plan_.unknown) {
      items += fmt::format("<li>{}<div><b>{}</b><small>{}</small></div></li>", html_mark(Sign::unknown),
                           html_text(display_name(unknown.system)), html_text(unknown.reason));
    }
    return render_list("Could not be checked", items);
  }

  static std::string field_lines(const std::vector<const DriftedField*>& fields) {
    if (is_missing(fields)) return "<span><strong>does not exist</strong></span>";
    std::string lines;
    for (std::size_t i = 0; i < std::min(most, fields.size()); ++i) {
      const DifferenceText difference = difference_text(*fields[i]);
      lines +=
          fmt::format("<span>{} <strong>{}</strong></span>", html_text(difference.field), html_text(difference.text));
    }
    if (fields.size() > most) lines += fmt::format("<span>and {} more</span>", fields.size() - most);
    return lines;
  }

  static std::string difference_items(const DifferencesByTarget& all, Sign sign) {
    std::string items;
    std::size_t shown = 0;
    for (const auto& [target, fields] : all) {
      if (shown++ == most) break;
      const std::int64_t since = fields.front()->since_seconds;
      items +=
          fmt::format("<li>{}<div><b>{}</b>{}{}</div></li>", html_mark(sign), html_text(target), field_lines(fields),
                      since == 0 ? "" : fmt::format("<small>since {}</small>", html_time(since)));
    }
    if (all.size() > most) items += fmt::format("<li><div>and {} more</div></li>", all.size() - most);
    return items;
  }

  std::string render_differences() const {
    if (overview_.life == Life::absent) return "";
    return render_list("What differs", difference_items(differences_, Sign::differs)) +
           render_list("Changes in the cluster file", difference_items(edits_, Sign::edited), "edits");
  }

  std::string render_accepted() const {
    std::string items;
    for (const AcceptedDifference& accepted : input_.drift.accepted) {
      const Change& change = accepted.change;
      items += fmt::format("<li>{}<div><b>{}</b><span>{} {}, and its chart says {}</span><small>{}</small></div></li>",
                           html_mark(Sign::ok), html_text(accepted.target), html_text(change.field),
                           html_text(value_text(change.from)), html_text(value_text(change.to)),
                           html_text(reason_text(accepted)));
    }
    return render_list("Accepted by the file", items);
  }

  std::string render_plan() const {
    if (plan_.actions.empty()) return "";
    return fmt::format(
        "<section class=\"plan\"><h2>{}: {}, about {}</h2>\n{}<p class=\"tip\">Click a row to see its "
        "steps.</p></section>\n",
        overview_.life == Life::absent ? "To make it" : "What an apply would do", counted(plan_.actions.size(), "step"),
        rough_duration(timeline_.total_seconds), plan_chart(plan_, timeline_));
  }

  const PageInput& input_;
  const Overview& overview_;
  const Plan& plan_;
  DifferencesByTarget differences_;
  DifferencesByTarget edits_;  ///< the edits of the file since the last apply
  Timeline timeline_;
};

}  // namespace

std::string page_of(const PageInput& input) { return Page(input).render(); }

}  // namespace tbx
