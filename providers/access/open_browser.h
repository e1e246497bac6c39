// The user's browser.
#pragma once

#include <string>

#include "specs/base/error.h"

namespace tbx {

/// Opens an address there, without waiting. Error `unreachable`: this session has no display, or there is no program
/// that opens addresses.
Status open_in_browser(const std::string& address);

}  // namespace tbx
