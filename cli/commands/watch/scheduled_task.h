// `tbx watch` as a task of Windows' Task Scheduler.
#pragma once

#include <string>
#include <vector>

#include "providers/support/powershell/powershell.h"
#include "specs/base/error.h"

namespace tbx {

/// "tbx watch homelab"
std::string task_name(const std::string& cluster);

/// As the Task Scheduler exports tasks, but for the user, whom the script knows. `command`: the program with its full
/// path, then its arguments.
std::string scheduled_task(const std::string& cluster, const std::vector<std::string>& command);

/// Registers the task, and starts it. Pre: none of this name runs.
Status install_task(const std::string& cluster, const std::string& task, PowerShell& powershell);

/// Ends its tbx at once, whatever that is doing. False: there is none.
Result<bool> remove_task(const std::string& cluster, PowerShell& powershell);

}  // namespace tbx
