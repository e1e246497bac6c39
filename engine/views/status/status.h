// `tbx status`: how a cluster is, on one screen.
#pragma once

#include <string>

#include "engine/facts/ownership.h"
#include "engine/plan/plan.h"
#include "specs/base/text_layout.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct StatusOptions {
  TextStyle style;
  std::string arguments = "cluster.yaml";  ///< by which every command finds the same cluster
};

std::string status_text(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                        const StatusOptions& options);

/// After Windows has given the nodes new addresses: why kubectl and the dashboards are silent, and the command that
/// helps. Empty otherwise.
std::string moved_network_text(const Observed& found, const StatusOptions& options);

/// "lab is stopped: 3 VMs are off, 12Gi of memory is free again.", or which VMs run all the same; then the commands,
/// each on its own line. Ends without a line break. `arguments` as in StatusOptions.
std::string asleep_text(const Ownership& ours, const std::string& arguments);

}  // namespace tbx
