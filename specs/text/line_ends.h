// Converts line ends, which differ between the computers of one team.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

/// Turns CR LF, which Git checks out on Windows, into LF, so that a text is the same on every computer.
std::string with_plain_line_ends(std::string text);

/// Turns LF into CR LF. Pre: the text has only LF line ends.
std::string with_line_ends_of_windows(std::string_view text);

}  // namespace tbx
