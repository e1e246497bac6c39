// Downloads a tool, verifies it, and installs it in tbx's own folder in one step.
#pragma once

#include <filesystem>
#include <stop_token>

#include "providers/support/downloads/tool_source.h"
#include "providers/support/tools/tools.h"

namespace tbx {

/// Fetches the program and puts it at `place`. A killed process never leaves a partial file there, and the next call
/// resumes the download. Two calls at once are safe. Errors: those of fetch_file(), and rejected when the program can't
/// be written.
Status install_tool(Tools& tools, const ToolSource& source, const std::filesystem::path& place,
                    const std::stop_token& stop);

/// Returns the file that this process downloads into. Its size shows the progress.
std::filesystem::path draft_of(const std::filesystem::path& place);

}  // namespace tbx
