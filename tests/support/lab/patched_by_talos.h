// What Talos' own tool makes of the patches of a spec, without a node.
#pragma once

#include <string>
#include <vector>

#include "engine/configs/config_paths.h"
#include "specs/cluster_spec.h"

namespace tbx::test {

/// Whether the real talosctl is asked for. `make lab` does that by setting TBX_LAB_BIN.
bool has_real_talosctl();

/// Runs `talosctl machineconfig patch` with one document for each patch. Fails the test if talosctl refuses.
std::vector<nlohmann::json> patched_by_talos(const std::string& config, const std::vector<nlohmann::json>& patches);

/// What tbx wants of a node and what the node would report, had talosctl patched its config.
struct BothConfigs {
  FlatConfig wanted;
  FlatConfig reported;
  /// "PATH: FROM -> TO" for each difference that a plan would show.
  std::vector<std::string> differences;
};
BothConfigs wanted_and_reported(const ClusterSpec& spec, const NodeSpec& node);

/// Returns the config that tbx wants for a node of a new cluster.
FlatConfig wanted_of(const ClusterSpec& spec, const NodeSpec& node);

/// Returns "PATH: FROM -> TO" for each change that a plan would show.
std::vector<std::string> differences(Role role, const FlatConfig& running, const FlatConfig& wanted);

}  // namespace tbx::test
