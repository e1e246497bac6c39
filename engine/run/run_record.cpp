#include "engine/run/run_record.h"

#include <algorithm>
#include <map>
#include <utility>

#include <boost/describe.hpp>

#include "specs/base/described_json.h"
#include "specs/base/json_file.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

// The fields of all lines, as schemas/events.schema.json names them.

struct StepLine {
  std::string id = {};
  std::string title = {};
  std::vector<std::string> after = {};
  double estimate_s = 0;
  double start_s = -1;
};
BOOST_DESCRIBE_STRUCT(StepLine, (), (id, title, after, estimate_s, start_s))

struct ErrorLine {
  std::string kind = {};
  std::string message = {};
  std::string detail = {};
};
BOOST_DESCRIBE_STRUCT(ErrorLine, (), (kind, message, detail))

struct JournalLine {
  int format_version = 0;
  std::string cluster = {};
  std::string started_at = {};
  std::string command = {};
  std::int64_t process = 0;
  std::string counted_in = {};
  double at_s = 0;
  std::string event = {};
  int round = 0;
  int actions = 0;
  int blocked = 0;
  int refused = 0;
  int unknown = 0;
  std::vector<StepLine> steps = {};
  std::string action = {};
  int attempt = 1;
  double deadline_s = 0;
  double duration_s = 0;
  std::string what = {};
  ErrorLine error = {};
  double delay_s = 0;
  std::string rule = {};
  std::string reason = {};
  std::string because = {};
  int times = 0;
  int exit_code = 0;
  std::string text = {};
};
BOOST_DESCRIBE_STRUCT(JournalLine, (),
                      (format_version, cluster, started_at, command, process, counted_in, at_s, event, round, actions,
                       blocked, refused, unknown, steps, action, attempt, deadline_s, duration_s, what, error, delay_s,
                       rule, reason, because, times, exit_code, text))

/// A look or a plan for a large cluster takes minutes, and writes no event meanwhile.
constexpr double longest_look_seconds = 15 * 60;

class Reader {
 public:
  void read(JournalLine line) {
    if (line.format_version != 0) {
      begin(line);
      return;
    }
    if (!run_) return;
    if (run_->round == 0) origin_ = line.at_s;
    run_->last_seconds = line.at_s - origin_;
    if (line.event == "round-started") {
      begin_round(line);
    } else if (line.event == "round-finished") {
      run_->is_looking = true;
    } else if (line.event == "run-finished") {
      run_->end = RunEnd{static_cast<ExitCode>(line.exit_code), std::move(line.text)};
    } else if (const auto step = places_.find(line.action); step != places_.end()) {
      follow(run_->steps[step->second], line);
    }
    run_->patience_seconds = longest_look_seconds;
    for (const auto& [id, until] : deadlines_) {
      run_->patience_seconds = std::max(run_->patience_seconds, until - run_->last_seconds + longest_look_seconds);
    }
  }

  std::optional<RunRecord> take() {
    if (run_ && run_->round == 0) run_.reset();
    return std::move(run_);
  }

 private:
  void begin(JournalLine& line) {
    run_ = RunRecord{.cluster = std::move(line.cluster),
                     .command = std::move(line.command),
                     .began_at = time_from_text(line.started_at).value_or(0),
                     .process = line.process,
                     .counted_in = std::move(line.counted_in),
                     .steps = {}};
    places_.clear();
    deadlines_.clear();
  }

  void begin_round(JournalLine& line) {
    std::erase_if(run_->steps, [](const RunStep& step) { return step.start < 0 || step.state == StepState::waiting; });
    for (RunStep& step : run_->steps) step.after.clear();
    run_->round = line.round;
    run_->is_looking = false;
    places_.clear();
    deadlines_.clear();
    for (StepLine& each : line.steps) {
      RunStep step{.id = each.id,
                   .title = std::move(each.title),
                   .round = line.round,
                   .start = each.start_s < 0 ? -1 : run_->last_seconds + each.start_s,
                   .estimate_seconds = each.estimate_s};
      for (const std::string& before : each.after) {
        if (const auto found = places_.find(before); found != places_.end()) step.after.push_back(found->second);
      }
      places_.emplace(std::move(each.id), run_->steps.size());
      run_->steps.push_back(std::move(step));
    }
  }

  void follow(RunStep& step, JournalLine& line) {
    if (line.event == "action-started") {
      if (step.state != StepState::running) step.start = run_->last_seconds;
      step.state = StepState::running;
      step.note.clear();
      deadlines_[line.action] = run_->last_seconds + line.deadline_s;
    } else if (line.event == "action-waiting") {
      step.note = std::move(line.what);
    } else if (line.event == "action-retried") {
      step.note = "another attempt, after: " + line.error.message;
    } else {
      const bool was_started = step.state == StepState::running;
      deadlines_.erase(line.action);
      step.end = run_->last_seconds;
      if (!was_started) step.start = -1;
      step.state = line.event == "action-succeeded" ? StepState::done
                   : line.event == "action-failed"  ? StepState::failed
                   : line.event == "action-refused" ? StepState::refused
                                                    : StepState::skipped;
      step.note = line.event == "action-failed" ? std::move(line.error.message) : std::move(line.reason);
    }
  }

  std::optional<RunRecord> run_;
  double origin_ = 0;                          ///< the time of the first event: a runner may be older than the run
  std::map<std::string, std::size_t> places_;  ///< the index in `steps` of each step of the last round
  std::map<std::string, double> deadlines_;    ///< the deadline of each running step
};

}  // namespace

std::string_view RunRecord::short_command() const {
  return std::string_view(command).substr(0, command.find(' ', command.find(' ') + 1));
}

std::size_t RunRecord::count(StepState state) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(steps, [&](const RunStep& step) { return step.round == round && step.state == state; }));
}

std::size_t RunRecord::size() const {
  return static_cast<std::size_t>(std::ranges::count(steps, round, &RunStep::round));
}

std::optional<RunRecord> run_record_from(std::string_view journal) {
  Reader reader;
  for (std::size_t end = journal.find('\n'); end != std::string_view::npos; end = journal.find('\n')) {
    try {
      JournalLine line;
      from_json_value(parse_quickly(journal.substr(0, end), {}), line);
      reader.read(std::move(line));
    } catch (const nlohmann::json::parse_error&) {  // NOLINT(bugprone-empty-catch): skip a line that was cut off
    } catch (const ShapeError&) {                   // NOLINT(bugprone-empty-catch): ignore events from a newer tbx
    }
    journal.remove_prefix(end + 1);
  }
  return reader.take();
}

void foresee(RunRecord& run, double now_seconds) {
  for (RunStep& step : run.steps) {
    if (step.state == StepState::running) {
      step.end = std::max(now_seconds, step.start + step.estimate_seconds);
    } else if (step.state == StepState::waiting && step.start >= 0) {
      step.start = std::max(now_seconds, step.start);
      for (const std::size_t before : step.after) step.start = std::max(step.start, run.steps[before].end);
      step.end = step.start + step.estimate_seconds;
    }
  }
}

}  // namespace tbx
