// The machines of `tbx status`.
#pragma once

#include <string>

#include "engine/facts/observed.h"
#include "engine/views/status/overview.h"
#include "specs/base/text_layout.h"

namespace tbx {

/// One table for each pool, and one for what is ours and not in the file. Of a large pool only what is not well is
/// listed, the rest is counted.
void append_machines(std::string& out, const Overview& overview, const Observed& found, const TextStyle& style);

}  // namespace tbx
