// Which releases of talosctl, kubectl and helm a cluster needs.
#pragma once

#include <string>
#include <vector>

#include "providers/support/tools/release_range.h"
#include "specs/cluster_spec.h"
#include "specs/versions/versions.h"

namespace tbx {

struct NeededTool {
  std::string name;      ///< "talosctl"
  ReleaseRange fitting;  ///< the releases that work for the next apply
  Version best;          ///< the release to install if no installed one fits
};

/// Returns talosctl, kubectl and helm, in this order. `running_talos` lists the Talos releases (with the leading v)
/// that the cluster's machines run. It is empty if there are no machines yet, or their releases are unknown.
std::vector<NeededTool> needed_tools(const ClusterSpec& wanted, const std::vector<std::string>& running_talos = {});

/// Returns the releases that fit, judged by the file alone. tbx chooses the tools in its own folder by these ranges.
FittingReleases fitting_releases(const ClusterSpec& wanted);

/// Returns a text such as "1.13 or 1.14", "1.35 to 1.37" or "3.18 or newer".
std::string range_text(const ReleaseRange& range);

}  // namespace tbx
