// Brings a tool into tbx' own folder: whole, checked, and in one step.
#pragma once

#include <filesystem>
#include <stop_token>

#include "providers/support/downloads/tool_source.h"
#include "providers/support/tools/tools.h"

namespace tbx {

/// Fetches the program and puts it at `place`. Killed at any moment it leaves nothing there that is not whole; what has
/// come is taken up by the next one. Two at once do one another no harm. Errors: those of fetch_file(), and rejected
/// when it can't be written.
Status install_tool(Tools& tools, const ToolSource& source, const std::filesystem::path& place,
                    const std::stop_token& stop);

/// Where this process gathers what comes: its size tells how much that is.
std::filesystem::path draft_of(const std::filesystem::path& place);

}  // namespace tbx
