// The running machine config, and how it differs from what Talos generates by itself.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/configs/config_paths.h"
#include "providers/talos/parse/parse_resources.h"
#include "specs/base/error.h"
#include "specs/secrets/mask.h"

namespace tbx {

/// The YAML documents of a machine config: a generated file, or the `spec` of a MachineConfig resource.
/// Messages name lines, never values.
Result<std::vector<nlohmann::json>> parse_machine_config(std::string_view yaml);

/// What `get machineconfig v1alpha1` printed for one node: the config that is active, as text. It holds secrets.
Result<std::string> machine_config_text(std::string_view printed, std::string_view node);
/// The same of its resource, taken apart.
Result<std::vector<nlohmann::json>> active_machine_config(const TalosResource& resource);

/// The documents with each secret replaced by its fingerprint.
std::vector<nlohmann::json> masked_documents(const std::vector<nlohmann::json>& documents, const FingerprintKey* key);

/// TalosNode::config: `running` minus `base`, with secrets as fingerprints. `base` has to be generated with the same
/// secrets, Talos version, endpoint and install image. `kept`: paths that the spec asks for, which are to be seen also
/// where the base has the same value.
FlatConfig machine_config_overlay(const std::vector<nlohmann::json>& base, const std::vector<nlohmann::json>& running,
                                  const FingerprintKey* key, const std::set<std::string>& kept = {});

}  // namespace tbx
