// Asks the host about its state, for `tbx doctor`.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "engine/facts/health.h"
#include "providers/support/powershell/powershell.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct HealthQuestion {
  std::string folder;                 ///< the cluster file's folder, as an absolute path on this machine
  const ClusterSpec* spec = nullptr;  ///< null to check only the host
};

/// Builds `$args[0]` of scripts/doctor.ps1. `parts` holds any of windows, network and hyperv.
nlohmann::json health_arguments(const HealthQuestion& question, const std::vector<std::string>& parts);

/// Parses the answer of that script. Facts that the answer lacks stay unknown.
HostHealth read_host_health(const nlohmann::json& answer);

/// Asks for all parts in parallel, each in a PowerShell from `start`, because asking in turn would take seconds. The
/// result also lists the checks that failed.
HostHealth examine_host(const std::function<std::unique_ptr<PowerShell>()>& start, const HealthQuestion& question);

}  // namespace tbx
