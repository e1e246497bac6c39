// The arguments of `tbx watch`.
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "cli/arguments/parse_words.h"
#include "cli/arguments/sim_arguments.h"
#include "engine/watch/limits.h"

namespace tbx {

struct WatchArguments {
  /// `install` sets up a watch that the computer starts at every login.
  enum What : std::uint8_t { watch, install, uninstall };
  std::string spec = {};
  SimArguments sim = {};
  std::string branch = {};                  ///< the remote branch to follow; if empty, tbx follows the local file
  std::vector<std::string> variables = {};  ///< the environment variables that the branch's file may read
  Limits limits = {};
  int every_minutes = 5;
  bool is_once = false;
  bool pushes = false;
  What what = watch;
  bool sends_metrics = false;  ///< sends metrics to the cluster's own Prometheus
  int port = 0;                ///< the local port for the page and the metrics; 0 means no server
  bool operator==(const WatchArguments&) const = default;
};

/// Parses the words after `tbx watch`. An error says in one sentence what is wrong with them.
tl::expected<WatchArguments, std::string> parse_watch(const ParsedWords& words, SimArguments sim);

}  // namespace tbx
