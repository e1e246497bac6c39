#include "cli/commands/status/cluster_page.h"

#include "cli/commands/status/page_history.h"
#include "engine/facts/machine_paths.h"
#include "engine/facts/open_versions.h"
#include "engine/watch/since.h"
#include "providers/support/process/clock.h"

namespace tbx {

std::string cluster_page(const PageRequest& request) {
  const Observed found = without_machine_paths(request.found);
  const ClusterSpec wanted = with_running_versions(without_machine_paths(request.wanted), found);
  const auto plan_for = [&](const ClusterSpec& spec) { return make_plan(without_machine_paths(spec), found); };
  auto [plan, drift] =
      request.compared == nullptr ? compared_plan(wanted, request.applied, plan_for) : *request.compared;
  if (request.watched) add_since(*request.watched, drift);
  PageHistory history = request.is_of_now ? page_history(request.folder) : PageHistory();
  return page_of({.overview = overview_of(wanted, found, plan),
                  .plan = plan,
                  .drift = drift,
                  .arguments = request.arguments,
                  .look_seconds = request.is_of_now ? seconds_now() : 0,
                  .runs = std::move(history.runs),
                  .troubles = std::move(history.troubles),
                  .renews_itself = request.renews_itself,
                  .times = request.times});
}

}  // namespace tbx
