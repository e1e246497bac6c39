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
  ReleaseRange fitting;  ///< for the next apply
  Version best;          ///< which one to install where none fits
};

/// In that order. `running_talos`: releases of Talos (with the leading v) that its machines run; empty: there are none
/// yet, or it is not known.
std::vector<NeededTool> needed_tools(const ClusterSpec& wanted, const std::vector<std::string>& running_talos = {});

/// Those that fit as far as the file tells: by them tbx chooses from its own folder.
FittingReleases fitting_releases(const ClusterSpec& wanted);

/// "1.13 or 1.14", "1.35 to 1.37", "3.18 or newer"
std::string range_text(const ReleaseRange& range);

}  // namespace tbx
