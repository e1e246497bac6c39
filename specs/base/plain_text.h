// Takes text apart. The results point into the given text, which has to outlive them.
#pragma once

#include <string_view>
#include <vector>

namespace tbx {

/// The lines of a text, each without its '\n'. A '\r' stays. The last '\n' begins no further line.
std::vector<std::string_view> split_lines(std::string_view text);

/// The text without the `blanks` at its start and at its end.
std::string_view trimmed(std::string_view text, std::string_view blanks = " \t\r\n");

}  // namespace tbx
