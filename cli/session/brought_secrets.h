// Brings a cluster's secrets to a computer that did not make the cluster, such as a CI runner or a second laptop.
#pragma once

#include <filesystem>
#include <string>

#include "cli/terminal/terminal.h"
#include "specs/base/error.h"

namespace tbx {

/// If `folder` has no secrets.yaml, writes one from the variable TBX_SECRETS_<CLUSTER>, or else from
/// `<cluster>.secrets.sops.yaml` beside the spec, and says so on stderr. Does nothing if neither exists.
/// Errors: `unreachable` if sops has no key for the file; `rejected` if the file has unencrypted keys, or if the text
/// is not a secrets.yaml.
Status bring_secrets(const std::filesystem::path& folder, const std::string& spec_file, const std::string& cluster,
                     const Streams& streams);

}  // namespace tbx
