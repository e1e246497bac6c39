// The results of many rehearsals, in figures, and the command that repeats each run that went wrong.
#pragma once

#include <string>
#include <vector>

#include "cli/arguments/arguments.h"
#include "engine/plan/plan.h"
#include "engine/run/exit_code.h"
#include "providers/sim/check/rehearsal.h"
#include "specs/base/text_layout.h"

namespace tbx {

struct RehearsalVerdict {
  SimulateArguments asked;
  Plan plan;                               ///< from the state in which every run began
  std::vector<sim::RehearsedRun> records;  ///< sorted by seed; fewer than asked for when it was interrupted
};

/// 1 when a checker's rule was broken, 5 when a run did not converge, 130 when it was interrupted.
ExitCode exit_code_of(const RehearsalVerdict& verdict);

/// The same runs give the same text.
std::string verdict_to_text(const RehearsalVerdict& verdict, const TextStyle& style);

/// The command that does this run again, and nothing else.
std::string replay_command(const SimulateArguments& asked, std::uint64_t seed);

}  // namespace tbx
