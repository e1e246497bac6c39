// Names and paths inside the PowerShell commands that messages offer for copying.
#pragma once

#include <string>
#include <string_view>

#include "engine/facts/observed_host.h"

namespace tbx {

/// Quotes any text for PowerShell: 'it''s'. PowerShell takes the typographic quotation marks for quotes, too.
std::string shell_quoted(std::string_view text);

/// Quotes the text only if it needs quotes.
std::string shell_argument(std::string_view text);

/// The VM's name as an argument of Hyper-V's cmdlets.
std::string vm_argument(const Machine& machine);

}  // namespace tbx
