// Loads the cluster file of a commit, without letting the commit read this computer's other files or variables.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "cli/session/load_spec.h"
#include "cli/terminal/terminal.h"
#include "specs/load/load.h"

namespace tbx {

/// Loads the cluster file `name` from the folder `files`, which holds all files of the commit. The file may refer only
/// to files in that folder, and only to the environment variables in `variables`. If it has errors, the result has no
/// spec.
LoadedSpec load_commit_file(const std::filesystem::path& files, const std::string& name,
                            const std::vector<std::string>& variables, NeededSecrets needed,
                            const SecretKeeper& keeper);

/// Returns metadata.name, even if the file has mistakes elsewhere.
std::optional<std::string> cluster_name_in(const std::string& text);

/// Reads metadata.name from the file `spec`. If that fails, prints the reason and returns nothing.
std::optional<std::string> read_cluster_name(const std::string& spec, const Streams& streams);

}  // namespace tbx
