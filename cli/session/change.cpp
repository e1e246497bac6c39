// Runs the loop under the lock.
#include "cli/session/change.h"

#include <fmt/format.h>

#include <algorithm>

#include "cli/session/cluster_folder.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/messages.h"
#include "cli/terminal/progress.h"
#include "engine/run/journal.h"
#include "engine/run/look.h"
#include "providers/access/users_kubeconfig.h"
#include "providers/store/host_times.h"
#include "providers/store/run_journal.h"
#include "providers/support/process/clock.h"
#include "providers/support/tools/logged_run.h"
#include "specs/base/assertion.h"
#include "specs/base/time_text.h"
#include "specs/load/load.h"
#include "specs/secrets/unknown_secret.h"

namespace tbx {
namespace {

/// Releases the lock, however the change ends.
class HeldLock {
 public:
  HeldLock(ClusterLock& lock, const std::string& cluster, const Streams& streams)
      : lock_(lock), cluster_(cluster), streams_(streams) {}
  ~HeldLock() {
    if (const Status released = lock_.release(cluster_); !released) {
      say_warning(streams_, fmt::format("tbx could not release its lock of cluster {}: {}. The next tbx command will "
                                        "see that the lock is stale, and take it over",
                                        cluster_, released.error().message));
    }
  }
  HeldLock(const HeldLock&) = delete;
  HeldLock& operator=(const HeldLock&) = delete;

 private:
  ClusterLock& lock_;
  const std::string& cluster_;
  const Streams& streams_;
};

/// A journal that writes nothing if the user named no file.
Result<Journal> open_journal(const std::string& file, const std::string& cluster) {
  if (file.empty()) return Journal();
  return Journal::open(path_from_text(file), {.cluster = cluster, .started_at = time_text(seconds_now())});
}

/// Notes when a route answered.
class RouteClock : public Events {
 public:
  explicit RouteClock(const Runner& runner) : started_at_(runner.now_seconds()) {}
  void on(const Event& event, const Plan& plan, double now_seconds) override {
    const auto* done = std::get_if<ActionSucceeded>(&event);
    if (done == nullptr || !std::holds_alternative<AwaitRoute>(plan.actions[done->action].op)) return;
    last_answer_seconds_ = now_seconds - started_at_;
  }
  double last_answer_seconds() const { return last_answer_seconds_; }

 private:
  double started_at_;
  double last_answer_seconds_ = 0;
};

/// Where a disk image can't be downloaded, and the host has the ISO of the same release, the next round plans as if the
/// file had new nodes start from the ISO: so a host without internet can add nodes.
class IsoInstead : public Events {
 public:
  void on(const Event& event, const Plan& plan, double /*now_seconds*/) override {
    const auto* failed = std::get_if<ActionFailed>(&event);
    const auto* image = failed == nullptr ? nullptr : std::get_if<DownloadImage>(&plan.actions[failed->action].op);
    if (image != nullptr && is_disk_image(image->target)) missed_ = image->target;
  }

  /// Pre: outlives what it returns.
  Planner around(Planner planner) {
    return [this, planner = std::move(planner)](const ClusterSpec& wanted, const Observed& found) {
      const std::string iso = missed_.substr(0, missed_.rfind('.'));
      if (missed_.empty() || !std::ranges::binary_search(found.host.images, iso)) return planner(wanted, found);
      is_taken_ = true;
      ClusterSpec from_iso = wanted;
      from_iso.starts_from_iso = true;
      return planner(from_iso, found);
    };
  }

  /// Empty if the disk image could be downloaded.
  std::string warning() const {
    if (!is_taken_) return {};
    return fmt::format("{} could not be downloaded, so new nodes start from the ISO, which is on the host", missed_);
  }

 private:
  std::string missed_;
  bool is_taken_ = false;
};

ConvergeResult run_loop(const Session& session, ChangeRequest& request, Events& events, std::stop_token stop) {
  ConvergeInput input{.spec = session.spec,
                      .providers = request.providers,
                      .runner = session.outside->runner(),
                      .events = events,
                      .mask = session.mask,
                      .planner = request.planner};
  input.options = options_for(session.spec, request.first.found.host);
  input.options.parallel = request.parallel.value_or(0);
  input.max_rounds = request.max_rounds.value_or(input.max_rounds);
  input.first = std::move(request.first);
  input.stop = std::move(stop);
  return converge(input);
}

void say_errors(const ConvergeResult& result, const Streams& streams) {
  for (const NamedError& each : result.errors) {
    // A user who pressed Ctrl-C knows why these actions were cancelled.
    if (result.exit_code == ExitCode::interrupted && each.error.kind == ErrorKind::cancelled) continue;
    say_error(streams,
              Error{.kind = each.error.kind,
                    .message = fmt::format("{} {}: {}", each.id, each.was_started ? "failed" : "was not started",
                                           each.error.message),
                    .detail = each.error.detail});
  }
  const auto is_unreadable = [](const NamedError& each) { return each.error.kind == ErrorKind::malformed_answer; };
  if (std::ranges::any_of(result.errors, is_unreadable)) {
    say_error(streams,
              "tbx did not expect this answer. Check the versions of the tools (tbx tools). If they are right, please "
              "report a bug: tbx doctor --report collects what is needed");
  }
}

void say_refused_and_unknown(const ConvergeResult& result, const Streams& streams) {
  for (const Refused& each : result.refused) {
    say_error(streams, fmt::format("{} was refused ({}): {}", id_of(each.op), each.rule, each.reason));
  }
  for (const Unknown& each : result.plan.unknown) {
    say_error(streams, fmt::format("{} could not be checked: {}", display_name(each.system), each.reason));
  }
  for (const std::string& each : result.unsettled)
    say_error(streams, fmt::format("still to do after the last attempt: {}", each));
}

std::string advice(const ConvergeResult& result, const std::string& command) {
  switch (result.exit_code) {
    case ExitCode::done:
    case ExitCode::changes:
      return {};
    case ExitCode::failed:
      return fmt::format("Fix the cause, then run this to continue from here:\n  {}", command);
    case ExitCode::refused:
      return result.rounds == 0
                 ? fmt::format("Nothing was changed. Fix the problem, then run:\n  {}", command)
                 : fmt::format("All other steps are done. Fix the causes of the refusals, then run:\n  {}", command);
    case ExitCode::unobservable:
      return fmt::format("When the system that did not answer is back, run:\n  {}", command);
    case ExitCode::not_converged:
      return fmt::format(
          "Another program may keep undoing what tbx changes; tbx drift shows what still differs. To try again, run:"
          "\n  {}",
          command);
    case ExitCode::interrupted:
      return fmt::format("Interrupted. To continue from here, run:\n  {}", command);
  }
  return {};
}

/// What failed, what is refused, unknown or unsettled, and what to do next. Nothing when all is done.
void say_how_it_ended(const ConvergeResult& result, const Session& session, const Streams& streams) {
  if (result.exit_code == ExitCode::done) return;
  say_errors(result, streams);
  say_refused_and_unknown(result, streams);
  say(streams, advice(result, session.command_line));
}

}  // namespace

bool is_agreed(const Plan& plan, Question question, const std::string& text, const Streams& streams) {
  const bool can_start_nothing = plan.actions.size() == plan.blocked.size();
  return question == Question::answered_yes || can_start_nothing || is_confirmed(streams, text);
}

std::optional<ConvergeResult> change(const Session& session, ChangeRequest request, const Streams& streams) {
  TBX_ASSERT(!traits_of(request.first.plan.purpose).needs_secrets || !lacks_secrets(session.spec),
             "the secrets of the cluster file are missing");
  Result<Journal> journal = open_journal(request.events_file, session.spec.name);
  if (!journal) {
    say_error(streams, journal.error());
    return {};
  }
  const CountInterrupts counting;
  if (const Status locked = session.outside->lock().acquire(session.spec.name); !locked) {
    say_error(streams, locked.error());
    return {};
  }
  const MergedEntries merged(session.folder, session.spec.name);
  ConvergeResult result;
  IsoInstead iso_instead;
  request.planner = iso_instead.around(std::move(request.planner));
  {
    const HeldLock held(session.outside->lock(), session.spec.name, streams);
    prepare_cluster_folder(session.folder, session.spec_file);
    Progress progress(streams, session.outside->rate());
    RouteClock clock(session.outside->runner());
    RememberedTimes times;
    RunJournal own({.folder = session.folder,
                    .cluster = session.spec.name,
                    .command = session.command,
                    .command_line = session.command_line,
                    .commit = request.commit},
                   session.is_rehearsal() ? HostTimes() : read_host_times());
    LoggedRun logged;
    std::vector<Events*> all{&progress, &clock, &times, &iso_instead, &own, &logged};
    if (!request.events_file.empty()) all.insert(all.begin(), &*journal);
    TeeEvents events(std::move(all));
    result = run_loop(session, request, events, counting.stop());
    log_refusals(result.plan);
    name_folder_as_seen(result, session.folder);
    result.last_route_seconds = clock.last_answer_seconds();
    if (!session.is_rehearsal()) times.keep();
    journal->finish(result.exit_code, result_text(result));
    if (const Status kept = own.finish(result); !kept) {
      say_warning(streams, "this run could not be saved in the history: " + kept.error().message);
    }
  }
  for (const Error& error : merged.follow()) say_warning(streams, error.message);
  if (const Status finished = session.outside->finish(); !finished) say_warning(streams, finished.error().message);
  if (!journal->status()) say_warning(streams, journal->status().error().message);
  for (const std::string& warning : session.outside->take_warnings()) say_warning(streams, warning);
  if (const std::string warning = iso_instead.warning(); !warning.empty()) say_warning(streams, warning);
  say_how_it_ended(result, session, streams);
  return result;
}

std::string effort_text(const ConvergeResult& result, const Session& session) {
  const int repeated = result.retries + result.failures_repeated;
  const std::string retries =
      repeated == 0 ? "no step had to be tried again" : counted(static_cast<std::size_t>(repeated), "repeated attempt");
  return fmt::format("{} of plan and apply, {}, {}{}", counted(static_cast<std::size_t>(result.rounds), "round"),
                     retries, duration_text(result.seconds),
                     session.outside->is_simulated() ? " of simulated time" : "");
}

}  // namespace tbx
