// Of two `tbx watch` of one cluster, both would tell and apply the same: only one runs at a time.
#pragma once

#include <filesystem>
#include <string>

#include "cli/arguments/sim_arguments.h"
#include "providers/support/files/shared_file.h"
#include "specs/base/error.h"

namespace tbx {

/// Held until it is destroyed. The operating system gives it back however the process ends, so that none is ever stale.
class WatchLock {
 public:
  /// busy: another process watches the cluster, which the message names.
  static Result<WatchLock> take(const std::filesystem::path& file, const std::string& cluster);

  const std::string& cluster() const { return cluster_; }

 private:
  WatchLock(sim::SharedFile file, std::string cluster) : file_(std::move(file)), cluster_(std::move(cluster)) {}

  sim::SharedFile file_;
  std::string cluster_;
};

/// One for all folders of this user that have a file of that cluster, since its host is this computer; in a rehearsal
/// beside the world. `folder`: of the cluster's files, for a user without a place for what tbx keeps.
std::filesystem::path watch_lock_file(const SimArguments& sim, const std::string& cluster,
                                      const std::filesystem::path& folder);

}  // namespace tbx
