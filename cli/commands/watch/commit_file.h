// The cluster file of a commit, read so that whoever may merge learns nothing from this computer.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "cli/session/load_spec.h"
#include "cli/terminal/terminal.h"
#include "specs/load/load.h"

namespace tbx {

/// `files`: the folder that holds all files of the commit; `name`: the cluster file in it. What it names has to lie in
/// that folder, and of this computer's variables it gets only those of the list. The spec is empty where it has errors.
LoadedSpec load_commit_file(const std::filesystem::path& files, const std::string& name,
                            const std::vector<std::string>& variables, NeededSecrets needed,
                            const SecretKeeper& keeper);

/// Returns metadata.name, even if the file has mistakes elsewhere.
std::optional<std::string> cluster_name_in(const std::string& text);

/// Reads metadata.name from the file `spec`. Empty if it has none; the user was then told why.
std::optional<std::string> read_cluster_name(const std::string& spec, const Streams& streams);

}  // namespace tbx
