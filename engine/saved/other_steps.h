// Checks whether a saved plan still matches the plan that tbx would make now.
#pragma once

#include <string>
#include <vector>

#include "engine/plan/plan.h"

namespace tbx {

struct OtherStep {
  std::string id;   ///< the step's ID, from id_of()
  std::string how;  ///< such as "is not in the saved plan: VM lab-worker-02 is off"
  bool operator==(const OtherStep&) const = default;
};

/// Lists the steps in which `now` differs from `saved`, sorted by ID. It ignores secrets that either plan does not
/// know, waits, downloads, and steps that only record the addresses which the host has given out since.
std::vector<OtherStep> other_steps(const Plan& saved, const Plan& now);

}  // namespace tbx
