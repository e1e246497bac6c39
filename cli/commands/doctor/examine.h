// Gathers the facts that `tbx doctor` judges: about the host, real or simulated, and about this computer.
#pragma once

#include <string>

#include "cli/arguments/arguments.h"
#include "engine/facts/health.h"
#include "specs/base/error.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct Examined {
  HostHealth host;
  LocalHealth local;
};

/// Checks this computer without starting any program.
LocalHealth look_around(const SimArguments& sim, const std::string& spec_file);

/// Asks the host and the tools in parallel, each with a deadline. `spec_file` is the path as typed; `spec` is its
/// content, or null if no file was named. Fails if the simulated world can't be opened.
Result<Examined> examine(const SimArguments& sim, const std::string& spec_file, const ClusterSpec* spec);

}  // namespace tbx
