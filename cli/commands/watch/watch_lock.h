// Allows only one `tbx watch` for each cluster: two would send the same messages and apply the same changes.
#pragma once

#include <filesystem>
#include <string>

#include "cli/arguments/sim_arguments.h"
#include "providers/support/files/shared_file.h"
#include "specs/base/error.h"

namespace tbx {

/// The lock lasts as long as this object. The operating system releases it however the process ends, so it is never
/// stale.
class WatchLock {
 public:
  /// Takes the lock. Fails with `busy` if another process watches the cluster; the error names that process.
  static Result<WatchLock> take(const std::filesystem::path& file, const std::string& cluster);

  const std::string& cluster() const { return cluster_; }

 private:
  WatchLock(sim::SharedFile file, std::string cluster) : file_(std::move(file)), cluster_(std::move(cluster)) {}

  sim::SharedFile file_;
  std::string cluster_;
};

/// Returns the path of the lock file. A user has one lock for each cluster name, whichever folder tbx runs in, because
/// the name identifies the cluster on this computer. A simulated cluster has its lock beside the world file. If the
/// user has no folder for tbx's data, the lock is beside `folder`, the cluster's folder.
std::filesystem::path watch_lock_file(const SimArguments& sim, const std::string& cluster,
                                      const std::filesystem::path& folder);

}  // namespace tbx
