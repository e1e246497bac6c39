// What is written down of each run in the folder of the cluster's files: its journal, which tells other commands how
// far it is, and then a line in the history.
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

/// Begins with the first round, so a run that finds nothing to do leaves none. Nor does `tbx fetch`, which changes no
/// cluster, and the deletion of the cluster, which takes the folder away.
class RunJournal : public Events {
 public:
  RunJournal(RunOrigin origin, HostTimes times) : origin_(std::move(origin)), times_(std::move(times)) {}

  void on(const Event& event, const Plan& plan, double at_seconds) override;
  /// Pre: the cluster is still locked. The error says what could not be written: the work itself does not need it.
  Status finish(const ConvergeResult& result);

 private:
  RunOrigin origin_;
  HostTimes times_;
  std::optional<Journal> journal_;  ///< empty: nothing has begun
  Status status_;
};

/// How a run ended, in a sentence without paths of this computer.
std::string result_text(const ConvergeResult& result);

struct LastRun {
  RunRecord record;
  bool is_under_way = false;
  double now_seconds = 0;     ///< since it began; that of its last event, if it is over
  double silent_seconds = 0;  ///< since its last event, by this computer's clock
};

/// Of the cluster with its files in `folder`, by whichever process. Empty: nothing is written down of any.
std::optional<LastRun> last_run(const std::filesystem::path& folder);

/// Newest first, with what was cut off.
std::vector<PastRun> past_runs(const std::filesystem::path& folder);

}  // namespace tbx
