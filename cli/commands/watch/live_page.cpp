#include "cli/commands/watch/live_page.h"

#include <fmt/format.h>

#include "cli/commands/watch/commit_file.h"
#include "cli/session/cluster_folder.h"
#include "engine/views/page/html.h"
#include "engine/views/page/page_frame.h"
#include "engine/views/page/run_page.h"
#include "providers/store/run_journal.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

std::string page_before_any_look() {
  constexpr std::string_view sentence = "tbx is checking the cluster for the first time.";
  return framed_page({.title = std::string(sentence),
                      .sign = Sign::busy,
                      .header = "",
                      .contents = fmt::format("<section class=\"verdict busy\">{}<div><h1>{}</h1></div></section>\n",
                                              html_mark(Sign::busy), sentence),
                      .renews_itself = true});
}

}  // namespace

void LivePage::show(std::string page) {
  const std::lock_guard lock(mutex_);
  shown_ = std::move(page);
  shown_at_ = Clock::now();
}

std::string LivePage::page() {
  const auto text = read_file_from_disk(path_from_text(arguments_.spec));
  // Keep the earlier name if the file is unreadable: somebody may be editing it.
  if (const auto cluster = text ? cluster_name_in(*text) : std::nullopt) {
    folder_ = std::filesystem::absolute(cluster_folder(arguments_.spec, arguments_.sim, *cluster));
  }
  std::optional<LastRun> run = folder_.empty() ? std::nullopt : last_run(folder_);
  const std::lock_guard lock(mutex_);
  const auto since_look = std::chrono::duration<double>(Clock::now() - shown_at_).count();
  const bool is_news = run && (run->is_under_way || (!shown_.empty() && run->silent_seconds < since_look));
  if (is_news) {
    return run_page({.run = std::move(run->record),
                     .is_under_way = run->is_under_way,
                     .now_seconds = run->now_seconds,
                     .arguments = arguments_.spec + sim_words(arguments_.sim)});
  }
  return shown_.empty() ? page_before_any_look() : shown_;
}

}  // namespace tbx
