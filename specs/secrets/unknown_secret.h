// A placeholder for secrets that are unavailable and not needed, such as `!env NAME` in the pipeline of a fork.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

#include "specs/cluster_spec.h"

namespace tbx {

/// Stands for a missing secret. It compares equal to any value, and is never written anywhere. To skip one kind of
/// secret when loading a file, make LoadOptions::read_variable return this value for the special name "!env", "!file"
/// or "sops".
inline constexpr std::string_view unknown_secret = "secret:unknown";

/// Whether two JSON values are equal, as far as both are known. A fingerprint that an older tbx stored equals today's
/// fingerprint of the same secret; see kept_secrets.h.
bool is_same_as_known(const nlohmann::json& left, const nlohmann::json& right);

/// Whether any value of the spec is unknown_secret. Such a spec must not be used to write anything.
bool lacks_secrets(const ClusterSpec& spec);

}  // namespace tbx
