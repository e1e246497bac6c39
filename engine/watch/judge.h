// From the facts of a look to what is news, what waits, and whether it may be changed. Pure.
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
  std::string version;    ///< of the file
  std::string arguments;  ///< by which every command finds the same cluster
  bool is_busy = false;   ///< somebody changes the cluster
  bool saw_live_objects = true;
};

struct JudgedLook {
  WatchState state = {};
  WaitingChanges changes = {};  ///< without its title
  bool may_change = false;      ///< the cluster is there, awake, and nobody else's just now
  /// For the file, from the same facts: whoever shows the look needs no other. It names no path of this computer.
  ComparedPlan compared = {};
};

JudgedLook judge(WatchState state, const JudgeInput& input, const WatchTime& time);

}  // namespace tbx
