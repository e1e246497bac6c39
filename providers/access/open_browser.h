// Opens an address in the user's browser.
#pragma once

#include <string>

#include "specs/base/error.h"

namespace tbx {

/// Does not wait for the browser. Error `unreachable`: this session has no display, or no program opens addresses.
Status open_in_browser(const std::string& address);

}  // namespace tbx
