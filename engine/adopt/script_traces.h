// The traces that scripts leave outside their clusters' VMs. Providers collect them, and left_behind.h judges them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tbx {

/// The comment of the lines that scripts wrote into the hosts file for their dashboards. Source:
/// scrossle/talos-k8s-hypv-sandbox, deployments/metallb/deploy.ps1.
inline constexpr std::string_view hosts_comment_of_scripts = "talos-sandbox-ingress";

/// The host names that the scripts' lines map to one address.
struct ScriptHosts {
  std::string address;
  std::vector<std::string> names;  ///< in the file's order
  bool operator==(const ScriptHosts&) const = default;
};

struct ScriptTraces {
  /// The disk files next to the clusters' disks that no VM, checkpoint or other disk in that folder needs; sorted.
  std::vector<std::string> unused_disks;
  std::string disks_reason;  ///< why the search for unused disks failed; empty if it worked
  std::vector<ScriptHosts> hosts;
  std::string hosts_file;  ///< the path of the hosts file
  // These two paths go into commands that people copy. If a path is empty, the tool uses its default.
  std::string talosconfig;
  std::string kubeconfig;
};

}  // namespace tbx
