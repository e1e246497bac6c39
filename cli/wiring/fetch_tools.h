// Tools out of their makers' releases, in tbx' own folder.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>

#include "cli/terminal/terminal.h"
#include "cli/wiring/needed_tools.h"
#include "providers/support/tools/local_tools.h"

namespace tbx {

/// The best release of the tool, saying from where it comes, and how much of it is there. TBX_TOOLS_MIRROR names a
/// mirror. Errors: those of install_tool().
Status fetch_best_release(const NeededTool& tool, const Streams& streams);

/// A talosctl of that very release ("v1.13.12"): it alone names the images that this Talos starts, since patches bring
/// another etcd. Empty: there is none.
std::filesystem::path present_talosctl(LocalTools& tools, const std::string& release, const std::stop_token& stop);

/// The same; one that is not there is fetched.
Result<std::filesystem::path> exact_talosctl(LocalTools& tools, const std::string& release,
                                             const std::stop_token& stop);

}  // namespace tbx
