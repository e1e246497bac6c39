// Texts of a message, as long as a receiver takes them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "engine/watch/message.h"

namespace tbx {

/// Makes a text harmless in a format; never makes it shorter.
using Escape = std::string (*)(std::string_view);

inline std::string unescaped(std::string_view text) { return std::string(text); }

/// Returns the text on one line, escaped, in at most `limit` bytes. A longer text ends with an ellipsis.
std::string fitted(std::string_view text, std::size_t limit, Escape escape);

/// "ha-worker-02: 4 CPUs, should be 2", a line for each thing, and how many more there are; `limit` bytes at most.
/// `mark` stands around the names.
std::string lines_of_things(const Message& message, std::size_t limit, Escape escape, std::string_view mark = "");

}  // namespace tbx
