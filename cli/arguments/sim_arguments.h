// The options of every command that looks at a cluster.
#pragma once

#include <set>
#include <string>

#include "engine/facts/observed_host.h"

namespace tbx {

/// Which systems are simulated, and where their world is kept.
struct SimArguments {
  std::string file = {};          ///< the world's file; empty if nothing is simulated
  bool is_from_variable = false;  ///< true if TBX_SIM named the file, and not --sim
  std::set<System> systems = {};
  double pace = 0;       ///< simulated seconds per real second; 0 means no waiting
  std::string log = {};  ///< the file that logs each call of a real system; empty for no log
  bool operator==(const SimArguments&) const = default;
};

/// Returns the world file that TBX_SIM names, for commands without --sim. Empty if the variable is not set.
std::string world_of_variable();

}  // namespace tbx
