// Stores a completed spec in a file, together with the versions that the cluster file leaves open. Those versions are
// not part of the spec's digest.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <tl/expected.hpp>

#include "specs/cluster_spec.h"

namespace tbx {

nlohmann::ordered_json stored_spec(const ClusterSpec& spec);

/// The inverse of stored_spec(). The error says what is wrong with `stored`.
tl::expected<ClusterSpec, std::string> read_stored_spec(const nlohmann::json& stored);

}  // namespace tbx
