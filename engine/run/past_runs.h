// The history of a cluster's recent runs, stored in `_out/<cluster>/history.json`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <boost/describe.hpp>

namespace tbx {

/// A run that has ended: an apply, a stop, a start.
struct PastRun {
  std::int64_t time_seconds = 0;  ///< the end of the run, in seconds since 1970; 0 if unknown
  std::string command = {};       ///< such as "tbx apply"; empty if unknown
  std::string commit = {};        ///< the Git commit of the cluster file; empty if there is none
  std::string result = {};  ///< such as "Everything was done." or "create-machine/lab-worker-02: the disk is full"
  bool is_good = true;
  double seconds = 0;  ///< the duration of the run; 0 if unknown
  bool operator==(const PastRun&) const = default;
};
BOOST_DESCRIBE_STRUCT(PastRun, (), (time_seconds, command, commit, result, is_good, seconds))

/// Adds the run at the front, and drops the oldest runs; see keep_recent().
void add_run(std::vector<PastRun>& newest_first, PastRun run);

std::string past_runs_to_json(const std::vector<PastRun>& newest_first);

/// Returns no runs for a damaged file: nothing depends on the history, and the next run rewrites it.
std::vector<PastRun> past_runs_from_json(std::string_view text);

}  // namespace tbx
