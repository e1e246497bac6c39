// `tbx watch` as a unit of the user's systemd.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

/// Returns the text of the unit. `command` is the program's full path, followed by its arguments.
std::string user_unit(const std::string& cluster, const std::vector<std::string>& command);

/// Returns the path of the cluster's unit file. Empty if the user has no home folder.
std::filesystem::path unit_file(const std::string& cluster);

/// Writes the unit, and has systemd start it, now and whenever the user logs in. Ends the earlier watch, if one runs.
Status install_unit(const std::string& cluster, const std::string& unit, Tools& tools);

/// Removes the unit, after a running apply has ended cleanly. False if there is no such unit.
Result<bool> remove_unit(const std::string& cluster, Tools& tools);

}  // namespace tbx
