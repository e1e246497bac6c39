// The short answer of `tbx status`, for a cluster that needs nothing.
#pragma once

#include <string>

#include "engine/views/status/status.h"

namespace tbx {

/// Three lines for a healthy cluster: its state, what each node costs, and its kubeconfig with the next command. For a
/// stopped cluster, the command that starts it. Empty if status_text() has more to say. `kubeconfig`: the path to show.
std::string brief_status(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                         const StatusOptions& options, const std::string& kubeconfig);

/// Lists the things that need attention, in few enough lines for any terminal. For `tbx status --watch`.
std::string troubles_in_brief(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                              const StatusOptions& options);

}  // namespace tbx
