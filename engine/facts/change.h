// A field whose value differs from the wanted value, or from an earlier one.
#pragma once

#include <string>

#include "engine/facts/value.h"

namespace tbx {

struct Change {
  std::string field;
  Value from;
  Value to;
  bool operator==(const Change&) const = default;
};

}  // namespace tbx
