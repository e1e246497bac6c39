// Which release a tool is of.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/facts/health.h"

namespace tbx {

/// By one call that speaks to nobody. What keeps it from answering is told in the problem.
ToolHealth ask_version(const std::string& tool, const std::vector<std::string>& arguments);

/// The first version in what a tool printed, such as v1.35.0; empty: there is none.
std::string version_in(std::string_view printed);

}  // namespace tbx
