// `tbx watch` as a task of Windows' Task Scheduler.
#pragma once

#include <string>
#include <vector>

#include "providers/support/powershell/powershell.h"
#include "specs/base/error.h"

namespace tbx {

/// "tbx watch homelab"
std::string task_name(const std::string& cluster);

/// Returns the task in the Task Scheduler's XML export format, with a placeholder for the user, which the install
/// script fills in. `command` is the program's full path, followed by its arguments.
std::string scheduled_task(const std::string& cluster, const std::vector<std::string>& command);

/// Registers the task, and starts it. Pre: no task of this name runs.
Status install_task(const std::string& cluster, const std::string& task, PowerShell& powershell);

/// Removes the task and ends its process at once, even during an apply. False if there is no such task.
Result<bool> remove_task(const std::string& cluster, PowerShell& powershell);

}  // namespace tbx
