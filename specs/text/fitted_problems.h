// Formats problems for a terminal that may be narrow.
#pragma once

#include "specs/text/problem.h"

namespace tbx {

/// Like format_problems(), but fits the lines quoted from a file into `width`. The messages keep their length.
std::string fitted_problems(std::span<const Problem> problems, const Sources& sources, int width);

}  // namespace tbx
