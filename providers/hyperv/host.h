// The Hyper-V host of one cluster, as all its ops ask it.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "engine/facts/observed_host.h"
#include "providers/support/powershell/powershell.h"
#include "providers/support/tools/tools.h"
#include "specs/base/error.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Of a request, from when it is sent: Hyper-V's cmdlets take seconds on a slow host.
inline constexpr double usual_deadline_seconds = 60;

/// What `tbx adopt` asks beyond the look of every command.
struct AdoptLook {
  std::vector<std::string> generation_1;  ///< IDs of such VMs
  std::vector<std::string> unused_disks;  ///< as ScriptTraces::unused_disks
};

/// Whoever asks the host: a PowerShell on it, and where this cluster's files are on this side. Both outlive it.
struct Host {
  PowerShell& powershell;
  std::filesystem::path credentials;  ///< the folder `_out/<cluster>`

  /// Runs a script of scripts/, whose failures are told in people's words (see hyperv_failure.h). Every request names
  /// the cluster, its ID and the folders of disks and boot images; `arguments` come on top.
  Result<nlohmann::json> ask(std::string_view script, const ClusterSpec& spec, const std::string& cluster_id,
                             nlohmann::json arguments, ToolEffect effect, const std::stop_token& stop,
                             double deadline_seconds = usual_deadline_seconds) const;

  /// All of the host in one request. Errors as ask() and read_host().
  Result<HostState> look(const ClusterSpec& spec, const std::string& cluster_id, const std::stop_token& stop) const;

  /// `disks`: those of the VMs of found clusters; what lies beside them is looked at. Errors: also where a disk there,
  /// or one of any VM, can't be read, since it may be based on one that seems unused.
  Result<AdoptLook> look_before_adoption(const std::vector<std::string>& disks, const std::stop_token& stop = {}) const;
};

}  // namespace tbx
