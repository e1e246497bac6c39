// What a failed script means, by its own words and by Hyper-V's codes: texts of Windows are translated.
#pragma once

#include "providers/support/powershell/powershell.h"
#include "specs/base/error.h"

namespace tbx {

/// With what to do next in the message, where that is known, and what PowerShell said in the detail.
Error hyperv_error(const PowerShellError& failed);

}  // namespace tbx
