// What `tbx doctor` knows when it judges: the host, real or simulated, and this machine.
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

/// This machine, without starting any program.
LocalHealth look_around(const SimArguments& sim, const std::string& spec_file);

/// `spec_file`: as it was typed; `spec`: what it says, null where none was named. All questions are asked at once, each
/// with its deadline. Errors: those of a simulated world that can't be opened.
Result<Examined> examine(const SimArguments& sim, const std::string& spec_file, const ClusterSpec* spec);

}  // namespace tbx
