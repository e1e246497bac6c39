// The two ways of apply, and what they share.
#pragma once

#include "cli/arguments/arguments.h"
#include "cli/session/session.h"

namespace tbx {

/// Shows the plan, asks, and goes on until nothing is left to do.
ExitCode apply_plan(const Session& session, FirstPlan first, const ApplyArguments& arguments, Streams& streams,
                    Planner planner = make_plan);

/// Says that the cluster is asleep, and how to wake it: an apply starts nothing that somebody stopped. `refused`, since
/// a pipeline must not take a change for done that was not.
ExitCode leave_asleep(const Session& session, const Observed& found, const Streams& streams);

/// Does exactly the saved plan's steps first; refuses when anything moved that it was made from.
ExitCode apply_saved_plan(const ApplyArguments& arguments, Streams& streams);

}  // namespace tbx
