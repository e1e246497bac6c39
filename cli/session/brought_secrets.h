// Secrets for a machine on which the cluster was not made: a runner, a second laptop.
#pragma once

#include <filesystem>
#include <string>

#include "cli/terminal/terminal.h"
#include "specs/base/error.h"

namespace tbx {

/// Where `folder` has no secrets.yaml, it gets the one that the variable TBX_SECRETS_<CLUSTER> holds, else
/// `<cluster>.secrets.sops.yaml` beside the spec, and stderr says so. Neither is there: nothing happens. unreachable:
/// sops has no key for the file. rejected: it holds keys in the clear, or what was brought is no secrets.yaml.
Status bring_secrets(const std::filesystem::path& folder, const std::string& spec_file, const std::string& cluster,
                     const Streams& streams);

}  // namespace tbx
