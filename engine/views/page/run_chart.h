// The steps of a run as lanes over time: done, at work, and to come.
#pragma once

#include <string>

#include "engine/run/run_record.h"
#include "engine/views/page/html.h"

namespace tbx {

/// HTML. `now_seconds`: where the line of the present stands; below 0: nowhere, since the run is over. Pre: the run has
/// steps, and those to come have their times from foresee().
std::string run_chart(const RunRecord& run, double now_seconds);

/// How a step in some state is shown: its sign, and the word for a screen reader.
struct StepLook {
  Sign sign;
  std::string_view word;
};
StepLook look_of(StepState state);

}  // namespace tbx
