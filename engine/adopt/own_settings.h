// Finds the settings that scripts added to a cluster's machine configs, and picks those that the cluster file can keep.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "engine/adopt/found_cluster.h"

namespace tbx {

/// One small patch for each setting in which `running` differs from `generated`. Both are the documents of a machine
/// config, with masked secrets. A setting that may hold a secret is left out, and so is one that no patch can make.
std::vector<nlohmann::json> own_settings(const std::vector<nlohmann::json>& generated,
                                         const std::vector<nlohmann::json>& running);

/// Patches for a cluster file, grouped by the section that they go into.
struct SharedSettings {
  std::vector<nlohmann::json> of_all;
  std::vector<nlohmann::json> of_control_planes;
  std::vector<nlohmann::json> of_workers;
};

/// Picks the nodes' own settings that set one of `paths` (see config_paths.h) and that all nodes of a role share.
SharedSettings shared_settings(const FoundCluster& cluster, const std::set<std::string>& paths);

/// A patch as YAML on one line, as people write it: `machine: {time: {servers: ["ntp.example.com"]}}`.
std::string patch_line(const nlohmann::json& patch);

}  // namespace tbx
