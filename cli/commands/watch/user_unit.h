// `tbx watch` as a unit of the user's systemd.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

/// `command`: the program with its full path, then its arguments.
std::string user_unit(const std::string& cluster, const std::vector<std::string>& command);

/// Where the unit of a cluster is written; empty: the user has no home.
std::filesystem::path unit_file(const std::string& cluster);

/// Writes the unit, and has systemd start it, now and whenever the user logs in. Ends the earlier watch, if one runs.
Status install_unit(const std::string& cluster, const std::string& unit, Tools& tools);

/// Removes the unit, after a running apply has ended cleanly. False if there is no such unit.
Result<bool> remove_unit(const std::string& cluster, Tools& tools);

}  // namespace tbx
