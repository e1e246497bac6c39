// The short output of `tbx status`, for a cluster that needs no attention.
#pragma once

#include <string>

#include "engine/views/status/status.h"

namespace tbx {

/// Returns three lines for a healthy cluster: its state, each node's memory and disk, and its kubeconfig with a command
/// to try next. For a stopped cluster, returns the command that starts it. Otherwise returns nothing, and the caller
/// should use status_text(). `kubeconfig` is the path to show.
std::string brief_status(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                         const StatusOptions& options, const std::string& kubeconfig);

/// Lists the things that need attention, in few enough lines for any terminal. For `tbx status --watch`.
std::string troubles_in_brief(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                              const StatusOptions& options);

}  // namespace tbx
