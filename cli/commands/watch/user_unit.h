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

/// Writes the unit, and has systemd start it, now and whenever the user logs in. One that ran before ends.
Status install_unit(const std::string& cluster, const std::string& unit, Tools& tools);

/// Waits until a change that it makes has ended in order. False: there is none.
Result<bool> remove_unit(const std::string& cluster, Tools& tools);

}  // namespace tbx
