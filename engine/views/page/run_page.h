// Renders a running or finished run as one HTML page: its progress, its current steps and its failures.
#pragma once

#include <string>

#include "engine/run/run_record.h"

namespace tbx {

struct RunView {
  RunRecord run;
  bool is_under_way = true;    ///< if this is false and the run has no recorded end, the run was killed
  double now_seconds = 0;      ///< since the run began
  std::string arguments = {};  ///< the arguments that select this cluster, such as "cluster.yaml"
};

/// Returns the page. It refreshes itself, so it must come from a server: see PageFrame. Pure.
std::string run_page(RunView view);

}  // namespace tbx
