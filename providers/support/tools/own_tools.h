// The folder in which `tbx tools SPEC --install` puts tools. Releases lie side by side, since different clusters need
// different ones.
#pragma once

#include <filesystem>
#include <string>

#include "providers/support/tools/release_range.h"
#include "specs/versions/versions.h"

namespace tbx {

/// Returns a place for data that all clusters share: %LOCALAPPDATA%\tbx\NAME on Windows, else
/// ${XDG_DATA_HOME:-~/.local/share}/tbx/NAME. It may not exist yet. The path is empty if this user has no such folder.
std::filesystem::path own_folder(const char* name);

/// Returns own_folder("tools").
std::filesystem::path own_tools_folder();

/// Returns the path for this release of a tool, installed or not: "talosctl-1.13.12", on Windows with .exe.
std::filesystem::path own_tool(const std::string& tool, const Version& version);

/// Returns the installed release of a tool that fits best, or an empty path if none fits.
std::filesystem::path fitting_own_tool(const std::string& tool, const ReleaseRange& fitting);

/// Returns the newest installed release that is not too new, else the oldest. The path is empty if none is installed.
std::filesystem::path nearest_own_tool(const std::string& tool, const ReleaseRange& fitting);

}  // namespace tbx
