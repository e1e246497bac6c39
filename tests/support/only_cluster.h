// Finds a cluster's folder for tests that don't know the cluster's name.
#pragma once

#include <filesystem>

namespace tbx::test {

/// Returns the only cluster folder in `folder` (`_out`, or a world's equivalent), or an empty path if there is none.
inline std::filesystem::path only_cluster_in(const std::filesystem::path& folder) {
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    if (entry.is_directory()) return entry.path();
  }
  return {};
}

}  // namespace tbx::test
