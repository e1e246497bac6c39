// Warnings of `tbx plan` and `tbx apply` about problems that may spoil an apply, although no rule refuses it.
#pragma once

#include <string>

#include "cli/arguments/sim_arguments.h"
#include "cli/terminal/terminal.h"
#include "engine/facts/observed.h"
#include "engine/plan/plan.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct PlannedFrom {
  const SimArguments& sim;
  const std::string& spec_file;
  const ClusterSpec& spec;
  const Observed& found;
};

/// Warns about known problems of the running Talos release. If the file names a release, the loader has already warned.
void say_trouble_with_talos(const PlannedFrom& from, const Streams& streams);

/// Warns about the host's problems that the observed state already shows. tbx doctor asks the host for more.
void say_host_warnings(const Plan& plan, const PlannedFrom& from, const Streams& streams);

}  // namespace tbx
