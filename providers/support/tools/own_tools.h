// The folder of tbx' own in which `tbx tools SPEC --install` puts tools: each release beside the others, since clusters
// differ in what they need.
#pragma once

#include <filesystem>
#include <string>

#include "providers/support/tools/release_range.h"
#include "specs/versions/versions.h"

namespace tbx {

/// %LOCALAPPDATA%\tbx\NAME, elsewhere ${XDG_DATA_HOME:-~/.local/share}/tbx/NAME, for what tbx keeps for all clusters.
/// It need not be there. Empty: this user has no such place.
std::filesystem::path own_folder(const char* name);

/// own_folder("tools")
std::filesystem::path own_tools_folder();

/// Where that release of a tool lies, or would: "talosctl-1.13.12", on Windows with .exe.
std::filesystem::path own_tool(const std::string& tool, const Version& version);

/// Of the releases of a tool that lie there the one that fits best; empty: none fits.
std::filesystem::path fitting_own_tool(const std::string& tool, const ReleaseRange& fitting);

/// The one that comes nearest: the newest that is not too new, else the oldest. Empty: none lies there.
std::filesystem::path nearest_own_tool(const std::string& tool, const ReleaseRange& fitting);

}  // namespace tbx
