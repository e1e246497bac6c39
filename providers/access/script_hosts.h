// Finds the lines that PowerShell scripts wrote into the hosts file for a cluster's dashboards.
#pragma once

#include <string_view>
#include <vector>

#include "engine/adopt/script_traces.h"

namespace tbx {

/// Returns the lines that end in the scripts' comment, grouped by address, in the order of the text. All other lines
/// belong to somebody else.
std::vector<ScriptHosts> read_script_hosts(std::string_view text);

}  // namespace tbx
