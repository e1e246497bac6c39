// Records each run in the cluster's folder: first in a journal, which shows other commands the run's progress, and then
// as a line in the history.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/converge.h"
#include "engine/run/journal.h"
#include "engine/run/past_runs.h"
#include "engine/run/run_record.h"

namespace tbx {

/// Which command runs, and on which cluster.
struct RunOrigin {
  std::filesystem::path folder;  ///< the folder of the cluster's files
  std::string cluster;
  std::string command;       ///< "apply"
  std::string command_line;  ///< "tbx apply cluster.yaml --sim world.json"
  std::string commit;        ///< the commit that the cluster file came from; may be empty
};

/// The journal begins with the first round, so a run with nothing to do leaves none. `tbx fetch` leaves none because it
/// changes no cluster, and deleting the cluster leaves none because that removes the folder.
class RunJournal : public Events {
 public:
  RunJournal(RunOrigin origin, HostTimes times) : origin_(std::move(origin)), times_(std::move(times)) {}

  void on(const Event& event, const Plan& plan, double at_seconds) override;
  /// Pre: the cluster is still locked. An error says which file could not be written; the run itself is not affected.
  Status finish(const ConvergeResult& result);

 private:
  RunOrigin origin_;
  HostTimes times_;
  std::optional<Journal> journal_;  ///< empty until the first round begins
  Status status_;
};

/// How a run ended, in a sentence without paths of this computer.
std::string result_text(const ConvergeResult& result);

struct LastRun {
  RunRecord record;
  bool is_under_way = false;
  double now_seconds = 0;     ///< the time since the run began; for a run that is over, the time of its last event
  double silent_seconds = 0;  ///< the time since the run's last event, by this computer's clock
};

/// Returns the latest run of any process on the cluster whose files are in `folder`. Empty if no run is recorded.
std::optional<LastRun> last_run(const std::filesystem::path& folder);

/// Returns the runs, newest first, including runs that were cut off.
std::vector<PastRun> past_runs(const std::filesystem::path& folder);

}  // namespace tbx
