// The limits on changes that `tbx watch` makes without asking.
#pragma once

#include <optional>

#include "engine/plan/plan.h"

namespace tbx {

/// A daily time window in local time, in minutes after midnight. It may span midnight, as 22:00-06:00 does.
struct Hours {
  int from = 0;
  int until = 0;
  bool operator==(const Hours&) const = default;
  bool contains(int minute) const {
    return from <= until ? from <= minute && minute < until : from <= minute || minute < until;
  }
};

/// The limits are set on this computer, never in the repository. Otherwise a merged commit could raise its own limits.
struct Limits {
  std::optional<Impact> may = {};  ///< the highest impact allowed, in_place or restart; if unset, nothing is applied
  std::optional<Hours> between = {};
  bool operator==(const Limits&) const = default;
};

}  // namespace tbx
