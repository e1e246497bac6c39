// tbx status: the state of the cluster, on one screen.
#include "engine/views/status/status.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <ostream>
#include <thread>

#include "cli/commands/commands.h"
#include "cli/commands/status/brief_status.h"
#include "cli/commands/status/cluster_page.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/last_applied.h"
#include "cli/session/last_watched.h"
#include "cli/session/session.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/messages.h"
#include "cli/terminal/renewed_text.h"
#include "engine/facts/open_versions.h"
#include "engine/run/look.h"
#include "engine/views/status/overview_json.h"
#include "providers/store/credentials.h"
#include "providers/support/process/clock.h"
#include "specs/base/text_layout.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

struct Judged {
  ClusterSpec wanted;
  Plan plan;
};

Judged judge(const Session& session, const Observed& found) {
  Judged judged{.wanted = with_running_versions(session.mask(session.spec), found), .plan = {}};
  judged.plan = make_plan(judged.wanted, found);
  name_folder_as_seen(judged.plan, session.folder);
  return judged;
}

std::string words_of(const StatusArguments& arguments) { return arguments.spec + sim_words(arguments.sim); }

/// An apply that runs just now explains what is not well yet.
std::string who_works_on_it(const Session& session, const Observed& found, const TextStyle& style) {
  if (found.host.presence != Presence::present) return "";
  const Result<std::string> holder = session.outside->lock().holder(session.spec.name);
  std::string text;
  if (holder && !holder->empty()) append_wrapped(text, "", as_sentence("Just now, " + *holder), style);
  return text;
}

std::string text_of(const Session& session, const Observed& found, const Judged& judged,
                    const StatusArguments& arguments, const TextStyle& style) {
  const StatusOptions options{.style = style, .arguments = words_of(arguments)};
  const std::string kubeconfig = shown_path(credential_paths(session.folder).kubeconfig);
  std::string brief = arguments.has_details ? "" : brief_status(judged.wanted, found, judged.plan, options, kubeconfig);
  if (!brief.empty()) return brief;
  const std::string holder = who_works_on_it(session, found, style);
  const bool is_short = arguments.is_renewed && !arguments.has_details;
  return holder + (is_short ? troubles_in_brief(judged.wanted, found, judged.plan, options)
                            : (holder.empty() ? "" : "\n") + status_text(judged.wanted, found, judged.plan, options));
}

/// Looks for at most a fifth of the time: each look starts other programs.
std::chrono::seconds rest_after(std::chrono::steady_clock::duration look) {
  constexpr std::chrono::seconds shortest{5};
  constexpr int rests = 4;
  return std::max(shortest, std::chrono::ceil<std::chrono::seconds>(look * rests));
}

/// Until Ctrl-C, which ends the program, or until nobody reads the text any more.
ExitCode renew(Session& session, const StatusArguments& arguments, Streams& streams) {
  if (!streams.out_terminal.live) {
    say_error(streams, fmt::format("--watch refreshes the screen, so it needs a terminal. Without a terminal, run tbx "
                                   "status {} in a loop. Or, to get a message when something is wrong: tbx watch {}",
                                   words_of(arguments), words_of(arguments)));
    return ExitCode::failed;
  }
  const auto hidden_cursor = streams.err_terminal.live ? std::make_unique<HideCursor>() : nullptr;
  RenewedText text;
  std::string trouble;
  for (;;) {
    const auto began = std::chrono::steady_clock::now();
    const Observed found = look(session.outside->providers(), session.spec);
    const std::chrono::seconds rest = rest_after(std::chrono::steady_clock::now() - began);
    const TextStyle style = style_of(streams, streams.out_terminal);
    constexpr std::size_t date_length = 11;  // "2026-12-24T"
    const std::string time = time_text(seconds_now()).substr(date_length, 8);
    const std::string footer =
        fmt::format("\n{}Checked at {} UTC, next check in {} s. Press Ctrl-C to stop.\n", trouble, time, rest.count());
    const std::string seen = text_of(session, found, judge(session, found), arguments, style);
    streams.out << text.next(seen + footer, static_cast<std::size_t>(height_of(streams))) << std::flush;
    if (!streams.out) return ExitCode::failed;
    std::this_thread::sleep_for(rest);
    const bool is_taken = read_again(session, streams).is_taken;
    trouble =
        is_taken ? ""
                 : fmt::format("{} has mistakes now, so tbx uses its last version without mistakes.\n", arguments.spec);
  }
}

}  // namespace

ExitCode run_command(const StatusArguments& arguments, Streams& streams) {
  std::optional<Session> session = open_session(arguments.spec, arguments.sim, "status", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  if (arguments.is_renewed) return renew(*session, arguments, streams);
  Scope scope;
  scope.live_objects = arguments.format == "html";  // only the page shows them, and the comparison takes long
  const Observed found = look_at(*session, session->outside->providers(), streams, scope);
  const Judged judged = judge(*session, found);
  if (arguments.format == "json") {
    streams.out << overview_to_json(overview_of(judged.wanted, found, judged.plan));
  } else if (arguments.format == "html") {
    streams.out << cluster_page({.wanted = session->mask(session->spec),
                                 .found = found,
                                 .arguments = words_of(arguments),
                                 .applied = last_applied(*session, streams),
                                 .watched = last_watched(session->folder, arguments.sim),
                                 .folder = session->folder});
  } else {
    streams.out << text_of(*session, found, judged, arguments, style_of(streams, streams.out_terminal));
  }
  return judged.plan.complete() ? ExitCode::done : ExitCode::unobservable;
}

}  // namespace tbx
