// Finds out which release of a tool is installed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/facts/health.h"

namespace tbx {

/// Asks the tool with one call that needs no network. If the tool does not answer, the result's `problem` says why.
ToolHealth ask_version(const std::string& tool, const std::vector<std::string>& arguments);

/// Returns the first version in a tool's output, such as v1.35.0, or an empty text if there is none.
std::string version_in(std::string_view printed);

}  // namespace tbx
