// Describes which minor releases of a tool fit.
#pragma once

#include <compare>
#include <limits>
#include <map>
#include <string>

namespace tbx {

/// A release without its patch number, such as 1.13.
struct MinorRelease {
  int major = 0;
  int minor = 0;
  auto operator<=>(const MinorRelease&) const = default;
};

/// The range includes both ends.
struct ReleaseRange {
  MinorRelease oldest;
  MinorRelease newest{std::numeric_limits<int>::max(), 0};
  MinorRelease best = {};  ///< the preferred release; if it is not installed, tbx takes the newest that fits
  bool operator==(const ReleaseRange&) const = default;

  bool holds(const MinorRelease& release) const { return oldest <= release && release <= newest; }
};

/// Maps a tool's name, such as "talosctl", to its range.
using FittingReleases = std::map<std::string, ReleaseRange>;

}  // namespace tbx
