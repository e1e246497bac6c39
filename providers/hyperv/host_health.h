// What the host tells of itself, for `tbx doctor`.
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
  std::string folder;                 ///< of the cluster file: an absolute path of this machine
  const ClusterSpec* spec = nullptr;  ///< null: the host alone
};

/// `$args[0]` of scripts/doctor.ps1. `parts`: some of windows, network, hyperv.
nlohmann::json health_arguments(const HealthQuestion& question, const std::vector<std::string>& parts);

/// Of that script's answer. What is missing in it is not known.
HostHealth read_host_health(const nlohmann::json& answer);

/// Asks for the parts at once, of PowerShells that `start` gives: one after the other they would take seconds. What
/// fails is told in the answer.
HostHealth examine_host(const std::function<std::unique_ptr<PowerShell>()>& start, const HealthQuestion& question);

}  // namespace tbx
