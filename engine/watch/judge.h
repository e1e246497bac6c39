// Turns the facts of one check into news, waiting changes, and whether the watch may apply. Pure.
#pragma once

#include <string>

#include "engine/facts/observed.h"
#include "engine/views/drift/drift.h"
#include "engine/watch/changes.h"
#include "engine/watch/watch_step.h"

namespace tbx {

struct JudgeInput {
  ClusterSpec wanted;  ///< the file as it counts now, masked
  const Observed& found;
  std::string version;    ///< the file's commit or digest
  std::string arguments;  ///< by which every command finds the same cluster
  bool is_busy = false;   ///< somebody changes the cluster
  bool saw_live_objects = true;
};

struct JudgedLook {
  WatchState state = {};
  WaitingChanges changes = {};  ///< without its title
  bool may_change = false;      ///< the cluster exists, runs, and nobody else is changing it
  /// The plan and drift for the file, so that the page and the metrics need not plan again. It names no path of this
  /// computer.
  ComparedPlan compared = {};
};

JudgedLook judge(WatchState state, const JudgeInput& input, const WatchTime& time);

}  // namespace tbx
