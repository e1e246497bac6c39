// What may spoil an apply although no rule refuses it: told by `tbx plan` and `tbx apply` alike.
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

/// Of the release that runs; loading the file has told of one that it names.
void say_trouble_with_talos(const PlannedFrom& from, const Streams& streams);

/// What the look at the cluster tells of the host's health as well. tbx doctor asks the host for more.
void say_host_warnings(const Plan& plan, const PlannedFrom& from, const Streams& streams);

}  // namespace tbx
