#include "providers/store/run_journal.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cmath>

#include "engine/facts/machine_paths.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "providers/support/process/clock.h"
#include "providers/support/process/process_number.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

/// Returns the time since the journal's last event was written, by the clock of the file system.
double silent_seconds(const fs::path& journal) {
  std::error_code error;
  const fs::file_time_type written = fs::last_write_time(journal, error);
  return error ? 0 : std::chrono::duration<double>(fs::file_time_type::clock::now() - written).count();
}

/// A long silence ends a run too: after a kill or a reboot, another process may have the run's process number.
bool is_under_way(const RunRecord& run, double silent_seconds) {
  if (run.end || silent_seconds > run.patience_seconds) return false;
  return run.counted_in != where_processes_are_counted() || may_run(run.process);
}

}  // namespace

std::string result_text(const ConvergeResult& result) {
  if (result.exit_code == ExitCode::done) {
    return result.rounds == 0 ? "There was nothing to do." : "Everything was done.";
  }
  if (result.exit_code == ExitCode::interrupted) return "Somebody stopped it.";
  if (result.errors.empty()) return "Not everything was done.";
  const NamedError& first = result.errors.front();
  return fmt::format("{}: {}", first.id, without_machine_paths(first.error.message));
}

void RunJournal::on(const Event& event, const Plan& plan, double at_seconds) {
  const bool is_kept = plan.purpose != Purpose::destroy && origin_.command != "fetch";
  if (!is_kept || !status_) return;
  if (!journal_) {
    if (const std::vector<PastRun> before = past_runs(origin_.folder); !before.empty()) {
      // The new journal replaces the old one, so a run that was cut off has to go into the history first.
      status_ = write_private_file(credential_paths(origin_.folder).history, past_runs_to_json(before));
    }
    if (status_) status_ = write_private_file(credential_paths(origin_.folder).journal, "");
    if (!status_) return;
    Result<Journal> opened = Journal::open(credential_paths(origin_.folder).journal,
                                           {.cluster = origin_.cluster,
                                            .started_at = time_text(seconds_now()),
                                            .command = origin_.command_line,
                                            .process = process_number(),
                                            .counted_in = where_processes_are_counted()},
                                           times_);
    if (!opened) {
      status_ = tl::unexpected(opened.error());
      return;
    }
    journal_ = *std::move(opened);
  }
  journal_->on(event, plan, at_seconds);
}

Status RunJournal::finish(const ConvergeResult& result) {
  if (!journal_) return status_;
  std::vector<PastRun> runs = past_runs(origin_.folder);
  const std::string text = result_text(result);
  journal_->finish(result.exit_code, text);
  if (!journal_->status()) return journal_->status();
  add_run(runs, {.time_seconds = seconds_now(),
                 .command = "tbx " + origin_.command,
                 .commit = origin_.commit,
                 .result = text,
                 .is_good = result.exit_code == ExitCode::done,
                 .seconds = std::round(result.seconds)});
  return write_private_file(credential_paths(origin_.folder).history, past_runs_to_json(runs));
}

std::optional<LastRun> last_run(const fs::path& folder) {
  const fs::path journal = credential_paths(folder).journal;
  const Result<std::string> text = read_private_file(journal);
  std::optional<RunRecord> record = text ? run_record_from(*text) : std::nullopt;
  if (!record) return {};
  LastRun run{.record = *std::move(record), .silent_seconds = silent_seconds(journal)};
  run.is_under_way = is_under_way(run.record, run.silent_seconds);
  run.now_seconds = run.record.last_seconds;
  if (run.is_under_way) {
    run.now_seconds = std::max(run.now_seconds, static_cast<double>(seconds_now() - run.record.began_at));
  }
  return run;
}

std::vector<PastRun> past_runs(const fs::path& folder) {
  const Result<std::string> text = read_private_file(credential_paths(folder).history);
  std::vector<PastRun> runs = text ? past_runs_from_json(*text) : std::vector<PastRun>{};
  const std::optional<LastRun> last = last_run(folder);
  if (!last || last->is_under_way || last->record.end) return runs;
  const RunRecord& cut_off = last->record;
  add_run(runs, {.time_seconds = cut_off.began_at + static_cast<std::int64_t>(cut_off.last_seconds),
                 .command = std::string(cut_off.short_command()),
                 .result = "It was cut off.",
                 .is_good = false,
                 .seconds = std::round(cut_off.last_seconds)});
  return runs;
}

}  // namespace tbx
