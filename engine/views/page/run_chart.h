// Draws the finished, running and waiting steps of a run as lanes over time.
#pragma once

#include <string>

#include "engine/run/run_record.h"
#include "engine/views/page/html.h"

namespace tbx {

/// Returns the chart as HTML, with a line that marks the current time at `now_seconds`. For a run that is over, pass a
/// negative time to omit the line. Pre: the run has steps, and foresee() has set the times of those that are waiting.
std::string run_chart(const RunRecord& run, double now_seconds);

/// How a step in some state is shown: its sign, and the word for a screen reader.
struct StepLook {
  Sign sign;
  std::string_view word;
};
StepLook look_of(StepState state);

}  // namespace tbx
