// The short answer of `tbx status`, for a cluster that needs nothing.
#pragma once

#include <string>

#include "engine/views/status/status.h"

namespace tbx {

/// For a cluster that is well, three lines: how it is, what each node costs, where its kubeconfig is and what to do
/// next. For one that sleeps, how to start it. Empty if there is more to say, as status_text() does. `kubeconfig`: its
/// path, as shown to people.
std::string brief_status(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                         const StatusOptions& options, const std::string& kubeconfig);

/// What is not well, at most as many lines as fit any terminal: for `tbx status --watch`.
std::string troubles_in_brief(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                              const StatusOptions& options);

}  // namespace tbx
