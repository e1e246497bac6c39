// Reconstructs a run from its journal: the finished steps, the running ones, and those still to come.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/run/exit_code.h"

namespace tbx {

enum class StepState : std::uint8_t { waiting, running, done, failed, refused, skipped };

/// One step of a run. Times are in seconds since the run began, and future times are estimates.
struct RunStep {
  std::string id;  ///< such as "create-machine/lab-cp-01"
  std::string title;
  int round = 1;
  StepState state = StepState::waiting;
  double start = -1;  ///< -1 if the step never starts
  double end = -1;
  double estimate_seconds = 0;
  std::string note = {};                ///< says what the step waits for, or why it did not succeed
  std::vector<std::size_t> after = {};  ///< the steps that must succeed before this one
};

struct RunEnd {
  ExitCode exit_code = ExitCode::done;
  std::string text;  ///< such as "Everything was done."
};

struct RunRecord {
  std::string cluster;
  std::string command = {};         ///< such as "tbx apply cluster.yaml"; empty if unknown
  std::int64_t began_at = 0;        ///< in seconds since 1970
  std::int64_t process = 0;         ///< the ID of the run's process; 0 if unknown
  std::string counted_in = {};      ///< where that process ID is valid; see where_processes_are_counted()
  std::vector<RunStep> steps = {};  ///< all steps of the last round, and the started steps of earlier rounds
  int round = 0;                    ///< the number of the last round
  bool is_looking = true;           ///< the run is between two rounds
  double last_seconds = 0;          ///< when the last event came
  double patience_seconds = 0;      ///< if no event follows the last one within this time, the run is dead
  std::optional<RunEnd> end = {};   ///< empty if the run is still going, or was killed

  /// The command without its arguments: "tbx apply".
  std::string_view short_command() const;
  std::size_t count(StepState state) const;  ///< counts the last round's steps in this state
  std::size_t size() const;                  ///< counts all steps of the last round
};

/// Reads the last run in the journal; empty if no run has begun. Skips lines that were cut off, or that another version
/// of tbx wrote in an unknown shape.
std::optional<RunRecord> run_record_from(std::string_view journal);

/// Predicts when the running steps will end and the waiting steps will start, if every estimate holds from now on.
void foresee(RunRecord& run, double now_seconds);

}  // namespace tbx
