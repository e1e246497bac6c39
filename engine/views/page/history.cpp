#include "engine/views/page/history.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/views/page/html.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

std::string item_of(const PastRun& run) {
  std::string facts = run.time_seconds == 0 ? "" : html_time(run.time_seconds);
  if (run.seconds > 0) facts += fmt::format("{}took {}", facts.empty() ? "" : ", ", rough_duration(run.seconds));
  if (!run.commit.empty()) facts += fmt::format(" <code>{}</code>", html_text(short_id(run.commit)));
  return fmt::format("<li>{}<div>{}{}<small>{}</small></div></li>",
                     html_mark(run.is_good ? Sign::ok : Sign::down, run.is_good ? "done" : "failed"),
                     run.command.empty() ? "" : fmt::format("<b>{}</b> ", html_text(run.command)),
                     html_text(run.result), facts);
}

std::string item_of(const PastTrouble& trouble) {
  return fmt::format("<li>{}<div><b>{}</b><span>{}</span><small>{}, for {}</small></div></li>",
                     html_mark(Sign::ok, "over"), html_text(trouble.thing), html_text(trouble.text),
                     html_time(trouble.since_seconds),
                     rough_duration(static_cast<double>(trouble.until_seconds - trouble.since_seconds)));
}

template <class Entry>
std::string render_list(std::string_view title, const std::vector<Entry>& entries) {
  constexpr std::size_t most_open = 5;
  if (entries.empty()) return "";
  std::string shown;
  std::string folded;
  for (std::size_t i = 0; i < entries.size(); ++i) (i < most_open ? shown : folded) += item_of(entries[i]);
  if (!folded.empty()) {
    folded = fmt::format("<details data-key=\"{}\"><summary>{} earlier</summary><ul>{}</ul></details>", title,
                         entries.size() - most_open, folded);
  }
  return fmt::format("<section class=\"past\"><h2>{}</h2><ul>{}</ul>{}</section>\n", title, shown, folded);
}

}  // namespace

std::string render_history(const std::vector<PastRun>& runs, const std::vector<PastTrouble>& troubles) {
  return render_list("What was done", runs) + render_list("Problems that are over", troubles);
}

}  // namespace tbx
