// What single Talos resources say of a machine.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/facts/observed_talos.h"
#include "providers/talos/parse/parse_resources.h"
#include "specs/base/error.h"

namespace tbx {

struct MachineStatus {
  TalosStage stage = TalosStage::unreachable;
  /// Only where the stage is running or booting does Talos check anything: elsewhere it always says true.
  bool ready = false;
  std::vector<std::string> unmet_conditions;  ///< "nodeReady: node \"cp-1\" is not ready"
  bool operator==(const MachineStatus&) const = default;
};

Result<MachineStatus> parse_machine_status(const TalosResource& resource);
Result<std::string> parse_hostname(const TalosResource& resource);
/// With the leading v. `get version` tells the node beside it, which `version --json` does up to talosctl 1.13 only,
/// and answers in maintenance mode too.
Result<std::string> parse_version_resource(const TalosResource& resource);
/// Lower case: equals Hyper-V's BIOS GUID.
Result<std::string> parse_system_uuid(const TalosResource& resource);

/// Sorted, without prefix lengths. `kind`: current, routed, default, accumulative.
Result<std::vector<std::string>> parse_node_addresses(const std::vector<TalosResource>& resources,
                                                      std::string_view kind);

/// `version --client --short`, with the leading v.
Result<std::string> parse_client_version(std::string_view output);

}  // namespace tbx
