#include "cli/commands/watch/watcher.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "cli/commands/watch/commit_file.h"
#include "cli/commands/watch/published.h"
#include "cli/session/change.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/last_applied.h"
#include "cli/terminal/messages.h"
#include "cli/wiring/watch_clock.h"
#include "engine/plan/impact_limit.h"
#include "engine/run/look.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "providers/support/tools/local_tools.h"
#include "specs/addons/accepted_fields.h"
#include "specs/spec_json.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

Tools& git_tools() {
  static LocalTools tools;
  return tools;
}

fs::path state_file(const fs::path& folder) { return credential_paths(folder).watch; }

}  // namespace

std::string Watcher::shown_arguments() const { return arguments_.spec + sim_words(arguments_.sim); }

WatchTime Watcher::watch_time_of(const LocalTime& time) const {
  constexpr std::int64_t seconds_of_minute = 60;
  return {.now_seconds = time.now_seconds, .interval_seconds = arguments_.every_minutes * seconds_of_minute};
}

/// The cluster's name. With a branch it comes from the checked-out commit, which nobody can be editing.
std::optional<std::string> Watcher::cluster_name() {
  const fs::path file = path_from_text(arguments_.spec);
  if (!git_ && (!arguments_.branch.empty() || arguments_.pushes)) {
    Result<GitBranch> opened = GitBranch::open(git_tools(), file, arguments_.branch);
    if (!opened) {
      say_error(streams_, opened.error());
      return {};
    }
    git_ = *std::move(opened);
  }
  const Result<std::string> committed =
      arguments_.branch.empty() ? failure(ErrorKind::rejected, "") : git_->text_of("HEAD");
  const std::optional<std::string> name = committed ? cluster_name_in(*committed) : std::nullopt;
  return name ? name : read_cluster_name(arguments_.spec, streams_);
}

/// The lock lasts until tbx ends, or until the file names another cluster.
bool Watcher::take_lock(const std::string& cluster) {
  folder_ = fs::absolute(cluster_folder(arguments_.spec, arguments_.sim, cluster));
  if (lock_ && lock_->cluster() == cluster) return true;
  Result<WatchLock> lock = WatchLock::take(watch_lock_file(arguments_.sim, cluster, folder_), cluster);
  if (!lock) {
    say_error(streams_, lock.error());
    return false;
  }
  lock_.emplace(*std::move(lock));
  return true;
}

bool Watcher::load_state(const std::string& cluster) {
  const fs::path file = state_file(folder_);
  const Result<std::string> text = read_private_file(file);
  state_ = {};
  saved_ = text.value_or("");
  if (text) {
    Result<WatchState> read = watch_state_from_json(*text, shown_path(file));
    if (!read) {
      say_error(streams_, read.error());
      say(streams_, "Delete that file and run tbx watch again. It then reports all current problems once more.");
      return false;
    }
    state_ = *std::move(read);
  } else if (text.error().kind != ErrorKind::unreachable) {
    say_error(streams_, text.error());
    return false;
  }
  state_.cluster = cluster;
  return true;
}

bool Watcher::save_state() {
  std::string text = watch_state_to_json(state_);
  if (text == saved_) return true;
  prepare_cluster_folder(folder_, arguments_.spec);
  if (const Status written = write_private_file(state_file(folder_), text); !written) {
    say_error(streams_, written.error());
    return false;
  }
  saved_ = std::move(text);
  return true;
}

/// A message leaves the state only after it was delivered. If tbx is killed in between, the message arrives twice, with
/// the same ID.
void Watcher::deliver_all() {
  for (std::size_t next = 0; next < state_.undelivered.size();) {
    const Status delivered = deliver_(state_.undelivered[next]);
    if (!delivered) {
      say_warning(streams_, fmt::format("a message was not delivered: {}", delivered.error().message));
      ++next;
      continue;
    }
    state_.undelivered.erase(state_.undelivered.begin() + static_cast<std::ptrdiff_t>(next));
    if (!save_state()) return;
  }
}

std::optional<WantedFile> Watcher::last_applied() const {
  if (state_.applied.spec.empty()) return {};
  Result<ClusterSpec> spec = spec_of(state_.applied);
  if (!spec) return {};
  WantedFile file;
  file.version = state_.applied.version;
  file.may_be_applied = false;
  leave_out_ended(today(), *spec);
  file.loaded.spec = *std::move(spec);
  return file;
}

/// Reads the cluster file. If it has mistakes, as during an edit, the watch goes on with the last applied file.
std::optional<WantedFile> Watcher::local_file() {
  const NeededSecrets needed = arguments_.limits.may ? NeededSecrets::all : NeededSecrets::none;
  WantedFile file{.title = "the edited file"};
  LoadOptions options = load_options(needed);
  options.keeper = file.secrets.get();
  file.loaded = load_cluster_file(path_from_text(arguments_.spec), options);
  if (!file.loaded.spec) {
    say_problems(streams_, file.loaded.problems, file.loaded.sources);
    return last_applied();
  }
  file.version = spec_digest(*file.loaded.spec);
  return file;
}

std::optional<WantedFile> Watcher::wanted_file(const WatchTime& time) {
  if (arguments_.branch.empty()) return local_file();
  const FollowedBranch branch(*git_, credential_paths(folder_).branch);
  std::optional<WantedFile> file = branch.newest(arguments_, state_, time);
  return file ? std::move(file) : last_applied();
}

bool Watcher::is_held(const Session& session) const {
  const Result<std::string> holder = session.outside->lock().holder(session.spec.name);
  return holder && !holder->empty();
}

std::optional<Watcher::Judged> Watcher::look(WantedFile file, const LocalTime& time) {
  const WatchTime watch_time = watch_time_of(time);
  std::optional<Session> session =
      session_of(std::move(file.loaded), std::move(file.secrets), arguments_.spec, arguments_.sim, "watch", streams_);
  if (!session) return {};
  Scope scope;
  // Only the live objects show that an autoscaler has left its range.
  scope.live_objects = !session->spec.accepted.empty() || needs_whole_look(state_, watch_time);
  const bool was_held = is_held(*session);
  Judged judged{.session = *std::move(session), .found = {}};
  const auto began = std::chrono::steady_clock::now();
  judged.found = tbx::look(judged.session.outside->providers(), judged.session.spec, scope);
  figures_.look_duration_seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  const bool is_busy = was_held || is_held(judged.session);  // an apply in progress is not drift
  if (scope.live_objects) state_.compared_seconds = time.now_seconds;
  if (state_.applied.spec.empty()) {  // nobody has watched the cluster before
    if (const auto applied = tbx::last_applied(judged.session, streams_)) state_.applied = applied_spec(*applied, "");
  }
  const JudgeInput input{.wanted = judged.session.mask(judged.session.spec),
                         .found = judged.found,
                         .version = file.version,
                         .arguments = shown_arguments(),
                         .is_busy = is_busy,
                         .saw_live_objects = scope.live_objects};
  JudgedLook verdict = judge(std::move(state_), input, watch_time);
  state_ = std::move(verdict.state);
  judged.may_change = verdict.may_change && file.may_be_applied;
  judged.changes = std::move(verdict.changes);
  judged.compared = std::move(verdict.compared);
  judged.changes.title = file.title;
  judged.changes.command = arguments_.branch.empty() ? fmt::format("tbx apply {}", shown_arguments())
                                                     : fmt::format("git pull; tbx apply {}", shown_arguments());
  return judged;
}

std::optional<ExitCode> Watcher::change_unasked(Judged& judged, const LocalTime& time) {
  if (!judged.may_change) return {};
  if (next_step(state_, judged.changes, arguments_.limits, time) == ChangeStep::apply) {
    note_attempt(state_, time);
  } else {
    const bool is_due = judged.changes.things.empty() &&
                        next_mending(state_, judged.compared.plan, arguments_.limits, time) == ChangeStep::apply;
    if (!is_due) return {};
    note_mending(state_, time);
  }
  // Save the attempt before the apply starts, so that an interrupted apply counts as a failed one.
  if (!save_state()) return ExitCode::failed;
  return apply(judged);
}

ExitCode Watcher::apply(Judged& judged) {
  const Session& session = judged.session;
  const Planner planner = always_limited_to(make_plan, *arguments_.limits.may);
  Observed found = look_at(session, session.outside->providers(), streams_);
  Plan plan = planner(session.mask(session.spec), found);
  const auto result = change(session,
                             {.planner = planner,
                              .providers = session.outside->providers(),
                              .first = {std::move(plan), std::move(found)},
                              .commit = arguments_.branch.empty() ? "" : state_.change.version},
                             streams_);
  const ExitCode ended = result ? result->exit_code : ExitCode::failed;
  if (ended == ExitCode::done) keep_as_applied(session, streams_);
  ++(ended == ExitCode::done      ? figures_.applies_done
     : ended == ExitCode::refused ? figures_.applies_refused
                                  : figures_.applies_failed);
  return ended;
}

void Watcher::push(const Judged& judged, const LocalTime& time) {
  if (!arguments_.pushes) return;
  const Status pushed = publish_state(
      *git_, {judged.session.mask(judged.session.spec), judged.found, judged.compared.plan, arguments_}, state_, time);
  if (!pushed) say_warning(streams_, pushed.error().message);
}

ExitCode Watcher::step() {
  const std::optional<std::string> cluster = cluster_name();
  if (!cluster || !take_lock(*cluster) || !load_state(*cluster)) return ExitCode::failed;
  deliver_all();
  constexpr int looks_with_an_apply = 2;  // a second check after an apply shows its result
  for (int turn = 1; turn <= looks_with_an_apply; ++turn) {
    const Result<LocalTime> time = watch_time(arguments_.sim);
    if (!time) {
      say_error(streams_, time.error());
      return ExitCode::failed;
    }
    std::optional<WantedFile> file = wanted_file(watch_time_of(*time));
    std::optional<Judged> judged = file ? look(*std::move(file), *time) : std::nullopt;
    const std::optional<ExitCode> applied = judged ? change_unasked(*judged, *time) : std::nullopt;
    if (!save_state()) return ExitCode::failed;
    deliver_all();
    if (!judged) return ExitCode::failed;
    if (applied == ExitCode::interrupted) return ExitCode::interrupted;
    if (applied && turn == 1) continue;
    push(*judged, *time);
    if (show_) {
      show_({judged->session.mask(judged->session.spec), judged->found, judged->compared, state_, figures_,
             shown_arguments()});
    }
    return save_state() ? ExitCode::done : ExitCode::failed;
  }
  return ExitCode::done;
}

}  // namespace tbx
