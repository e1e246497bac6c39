// Who keeps Windows PowerShell from working for tbx: a virus scanner, a policy of the computer, a missing right.
#pragma once

#include <string>
#include <string_view>
#include <system_error>

#include "engine/facts/host_health.h"
#include "providers/support/powershell/powershell.h"

namespace tbx {

/// Of a process that could not be started. Empty: the error says it all.
std::string why_not_started(const std::error_code& error);

/// Of a process that ended before it answered anything, by what it printed to stderr. Empty: that says it all.
std::string why_it_ended(std::string_view printed);

/// Of what PowerShell::ask() returned. `none`: PowerShell works, and this one question failed.
ShellTrouble shell_trouble_of(const PowerShellError& failed);

}  // namespace tbx
