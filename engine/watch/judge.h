// Evaluates one check of `tbx watch`: what to report, which edits wait, and whether the watch may apply them. Pure.
#pragma once

#include <string>

#include "engine/facts/observed.h"
#include "engine/views/drift/drift.h"
#include "engine/watch/changes.h"
#include "engine/watch/watch_step.h"

namespace tbx {

struct JudgeInput {
  ClusterSpec wanted;  ///< the current cluster file, with its secrets masked
  const Observed& found;
  std::string version;    ///< the file's commit or digest
  std::string arguments;  ///< the command-line arguments that select this cluster
  bool is_busy = false;   ///< another process is changing the cluster
  bool saw_live_objects = true;
};

struct JudgedLook {
  WatchState state = {};
  WaitingChanges changes = {};  ///< the caller fills in `title` and `command`
  bool may_change = false;      ///< the cluster exists, runs, and nobody else is changing it
  /// The plan and drift for the file, so that the page and the metrics need not plan again. They contain no local
  /// paths.
  ComparedPlan compared = {};
};

JudgedLook judge(WatchState state, const JudgeInput& input, const WatchTime& time);

}  // namespace tbx
