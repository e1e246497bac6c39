// Downloads official releases of the tools into tbx's own folder.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>

#include "cli/terminal/terminal.h"
#include "cli/wiring/needed_tools.h"
#include "providers/support/tools/local_tools.h"

namespace tbx {

/// Downloads the tool's best release, and shows the source and the progress. TBX_TOOLS_MIRROR may name a mirror. Fails
/// with the errors of install_tool().
Status fetch_best_release(const NeededTool& tool, const Streams& streams);

/// Finds a talosctl of exactly this release ("v1.13.12"); empty if there is none. Only that talosctl lists the right
/// images for this Talos, because a patch release can bring another etcd.
std::filesystem::path present_talosctl(LocalTools& tools, const std::string& release, const std::stop_token& stop);

/// Works like present_talosctl(), but downloads a talosctl that is missing.
Result<std::filesystem::path> exact_talosctl(LocalTools& tools, const std::string& release,
                                             const std::stop_token& stop);

}  // namespace tbx
