// One step of `tbx watch`: checks the cluster, reports troubles, and applies the changes that its limits allow.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "cli/arguments/watch_arguments.h"
#include "cli/commands/watch/followed_branch.h"
#include "cli/commands/watch/watch_lock.h"
#include "cli/session/session.h"
#include "cli/terminal/terminal.h"
#include "engine/run/exit_code.h"
#include "engine/watch/judge.h"
#include "engine/watch/message.h"
#include "engine/watch/metrics.h"
#include "engine/watch/watch_state.h"

namespace tbx {

/// Delivers a message. After an error, the watcher tries again later with the same message ID.
using Deliver = std::function<Status(const Message&)>;

/// The result of one step, for the page and the metrics.
struct WatchedCluster {
  ClusterSpec wanted;  ///< with its secrets masked
  const Observed& found;
  const ComparedPlan& compared;  ///< made from `wanted` and `found`; contains no local paths
  const WatchState& state;
  WatchFigures figures;   ///< only the durations and counters are set; all_figures() adds the rest
  std::string arguments;  ///< the command-line arguments that select this cluster
};
using Show = std::function<void(const WatchedCluster&)>;

/// The watcher keeps all its state in watch.json in the cluster's folder, so it can go on after being killed at any
/// point.
class Watcher {
 public:
  /// The first two arguments must outlive the watcher. `show` may be empty.
  Watcher(const WatchArguments& arguments, const Streams& streams, Deliver deliver, Show show = {})
      : arguments_(arguments), streams_(streams), deliver_(std::move(deliver)), show_(std::move(show)) {}

  /// Runs one step. Returns `failed`, after printing why, if the cluster could not be checked at all, `interrupted` if
  /// an apply was interrupted, and otherwise `done`.
  ExitCode step();

 private:
  /// The facts that one check found, and the conclusions drawn from them.
  struct Judged {
    Session session;
    Observed found;
    bool may_change = false;  ///< nobody else works on the cluster, and its nodes are not just starting
    WaitingChanges changes = {};
    ComparedPlan compared = {};  ///< the plan and its drift, computed once for each check
  };

  std::optional<std::string> cluster_name();
  bool load_state(const std::string& cluster);
  bool take_lock(const std::string& cluster);
  bool save_state();
  void deliver_all();
  std::optional<WantedFile> wanted_file(const WatchTime& time);
  std::optional<WantedFile> local_file();
  std::optional<WantedFile> last_applied() const;
  std::optional<Judged> look(WantedFile file, const LocalTime& time);
  bool is_held(const Session& session) const;
  std::optional<ExitCode> change_unasked(Judged& judged, const LocalTime& time);
  ExitCode apply(Judged& judged);
  void push(const Judged& judged, const LocalTime& time);
  WatchTime watch_time_of(const LocalTime& time) const;
  std::string shown_arguments() const;

  const WatchArguments& arguments_;
  const Streams& streams_;
  Deliver deliver_;
  Show show_;
  WatchFigures figures_;
  std::optional<GitBranch> git_;
  std::optional<WatchLock> lock_;
  std::filesystem::path folder_;  ///< the cluster's folder
  WatchState state_;
  std::string saved_;  ///< the text of watch.json as last read or written
};

}  // namespace tbx
