// Reads a Secret of the cluster.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

/// Returns the Secret's decoded values by key, within a few seconds. `credentials` is the folder `_out/<cluster>`.
/// Errors: unreachable if that folder has no kubeconfig; else those of kubectl.
Result<std::map<std::string, std::string>> read_secret(Tools& tools, const std::filesystem::path& credentials,
                                                       const std::string& namespace_name, const std::string& name);

}  // namespace tbx
