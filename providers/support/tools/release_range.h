// Which releases of a tool fit, by their minor releases.
#pragma once

#include <compare>
#include <limits>
#include <map>
#include <string>

namespace tbx {

/// 1.13
struct MinorRelease {
  int major = 0;
  int minor = 0;
  auto operator<=>(const MinorRelease&) const = default;
};

/// Both ends fit, too.
struct ReleaseRange {
  MinorRelease oldest;
  MinorRelease newest{std::numeric_limits<int>::max(), 0};
  MinorRelease best = {};  ///< the one to take of several that are there; of none such: the newest
  bool operator==(const ReleaseRange&) const = default;

  bool holds(const MinorRelease& release) const { return oldest <= release && release <= newest; }
};

/// By the tool: "talosctl".
using FittingReleases = std::map<std::string, ReleaseRange>;

}  // namespace tbx
