// Splits and trims text. The results point into the given text, which has to outlive them.
#pragma once

#include <string_view>
#include <vector>

namespace tbx {

/// Returns the lines of a text, each without its '\n'. A '\r' is kept. A final '\n' does not add an empty line.
std::vector<std::string_view> split_lines(std::string_view text);

/// The text without the `blanks` at its start and at its end.
std::string_view trimmed(std::string_view text, std::string_view blanks = " \t\r\n");

}  // namespace tbx
