// Both sides of a change as people compare them: where they are too long to be shown whole, the part that differs.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "engine/facts/value.h"
#include "specs/base/text_layout.h"

namespace tbx {

struct ShownChange {
  std::string from;
  std::string to;
};

/// Each comes back with at most `width` columns, an ellipsis for what is left out. Two that differ never read the same
/// while `width` is 12 or more: a text that looks like a number is in quotes then.
ShownChange shown_change(const Value& from, const Value& to, std::size_t width, const TextStyle& style);

}  // namespace tbx
