// Merges a cluster's entries into the user's own kubeconfig, and keeps them up to date.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "specs/base/error.h"
#include "specs/edit/kubeconfig_entries.h"

namespace tbx {

/// Returns the first file in KUBECONFIG that is not the cluster's own, else ~/.kube/config, as kubectl does. The file
/// may not exist yet. The path is empty if the user has no home folder. `folder` holds the cluster's files.
std::filesystem::path users_kubeconfig(const std::filesystem::path& folder);

/// Reads the cluster's own kubeconfig. The error is `unreachable` if that file does not exist yet.
Result<KubeconfigEntries> own_entries(const std::filesystem::path& folder, const std::string& cluster);

/// Returns whether the file had to be changed. It is replaced in one step, keeps its mode, and is locked as kubectl
/// locks it. Only a merge creates a file. Errors: busy if another program holds the lock; rejected if no edit is safe.
Result<bool> edit_users_kubeconfig(const std::filesystem::path& file, const KubeconfigEntries& entries,
                                   KubeconfigEdit edit);

/// The files that the cluster was merged into. A note in its folder lists them.
std::vector<std::filesystem::path> merged_into(const std::filesystem::path& folder);
Status remember_merged_into(const std::filesystem::path& folder, const std::filesystem::path& file);

/// Create this object before a change of the cluster, and call `follow` after the change.
class MergedEntries {
 public:
  MergedEntries(std::filesystem::path folder, std::string cluster);
  /// Updates the merged entries, or removes them if the cluster's credentials were deleted. Returns what failed.
  std::vector<Error> follow() const;

 private:
  std::filesystem::path folder_;
  std::string cluster_;
  std::vector<std::filesystem::path> files_;
  std::optional<KubeconfigEntries> before_;
};

}  // namespace tbx
