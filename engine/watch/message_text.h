// Shortens the texts of a message to the length that a receiver accepts.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "engine/watch/message.h"

namespace tbx {

/// A function that escapes a text for one output format. It must never shorten the text.
using Escape = std::string (*)(std::string_view);

inline std::string unescaped(std::string_view text) { return std::string(text); }

/// Returns the text on one line, escaped, in at most `limit` bytes. A longer text ends with an ellipsis.
std::string fitted(std::string_view text, std::size_t limit, Escape escape);

/// Returns a line for each thing, such as "ha-worker-02: 4 CPUs, should be 2", and the number of things left out, in at
/// most `limit` bytes. `mark` is put before and after each name.
std::string lines_of_things(const Message& message, std::size_t limit, Escape escape, std::string_view mark = "");

}  // namespace tbx
