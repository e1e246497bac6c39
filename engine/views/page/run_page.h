// A run on one page, while it goes on and when it has ended: how far it is, what it does just now, what failed.
#pragma once

#include <string>

#include "engine/run/run_record.h"

namespace tbx {

struct RunView {
  RunRecord run;
  bool is_under_way = true;    ///< false for a run without an end means that it was killed
  double now_seconds = 0;      ///< since the run began
  std::string arguments = {};  ///< by which every command finds the same cluster: "cluster.yaml"
};

/// Pure. It renews itself, so only a server can show it: see PageFrame.
std::string run_page(RunView view);

}  // namespace tbx
