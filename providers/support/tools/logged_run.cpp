#include "providers/support/tools/logged_run.h"

#include <fmt/format.h>

#include "providers/support/tools/call_log.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

void log_refusal(std::string_view action, std::string_view rule, std::string_view reason) {
  log_line(fmt::format("{} is refused by the rule {}: {}", action, rule, reason));
}

}  // namespace

void LoggedRun::on(const Event& event, const Plan& plan, double /*at_seconds*/) {
  const auto id = [&](ActionId action) { return id_of(plan.actions[action]); };
  if (const auto* started = std::get_if<RoundStarted>(&event)) {
    log_line(fmt::format("round {} begins with {}", started->round, counted(plan.actions.size(), "action")));
  } else if (const auto* finished = std::get_if<RoundFinished>(&event)) {
    log_line(fmt::format("round {} ends", finished->round));
  } else if (const auto* retried = std::get_if<ActionRetried>(&event)) {
    log_line(fmt::format("{} is tried again in {:.1f} s: {}", id(retried->action), retried->delay_seconds,
                         retried->error.message));
  } else if (const auto* failed = std::get_if<ActionFailed>(&event)) {
    log_line(fmt::format("{} failed: {}", id(failed->action), failed->error.message));
  } else if (const auto* refused = std::get_if<ActionRefused>(&event)) {
    log_refusal(id(refused->action), refused->rule, refused->reason);
  }
}

void log_refusals(const Plan& plan) {
  for (const Refused& refused : plan.refused) log_refusal(id_of(refused.op), refused.rule, refused.reason);
}

}  // namespace tbx
