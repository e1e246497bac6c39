// Formats the output of `tbx list`: one line for each cluster of the host, or JSON.
#pragma once

#include <map>
#include <string>

#include "engine/facts/observed_host.h"
#include "specs/base/text_layout.h"

namespace tbx {

/// The versions that the last apply gave a cluster. An unknown version is empty.
struct AppliedVersions {
  std::string talos = {};
  std::string kubernetes = {};
};
using VersionsById = std::map<std::string, AppliedVersions>;  ///< the key is the cluster's ID

std::string clusters_to_text(const HostState& host, const VersionsById& versions, const TextStyle& style);

/// The document follows schemas/list.schema.json.
std::string clusters_to_json(const HostState& host, const VersionsById& versions);

}  // namespace tbx
