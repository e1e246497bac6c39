// The ops of Helm. The table at the end has one row for each; see op_traits.h.
#pragma once

#include <string>
#include <vector>

#include "engine/ops/op_traits.h"

namespace tbx {

/// Chart, namespace and unmasked values are taken from the ClusterSpec by the release's name.
struct InstallRelease {
  std::string target;
  std::string version = {};  ///< the chart's version; empty means the version in the file
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const InstallRelease&) const = default;
};
struct UpgradeRelease {
  std::string target;
  std::string version = {};  ///< the chart's version, as in InstallRelease
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const UpgradeRelease&) const = default;
};
/// Repairs a release that a killed helm left pending, so that it can be upgraded again.
struct UnlockRelease {
  std::string target;
  std::string status;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const UnlockRelease&) const = default;
};
struct UninstallRelease {
  std::string target;
  std::string namespace_name;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const UninstallRelease&) const = default;
};
struct AwaitRelease {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const AwaitRelease&) const = default;
};

inline constexpr auto helm_ops = [] {
  using namespace op_columns;
  return op_table(
      System::helm,
      row<InstallRelease>("install-release", 10, 300, 4, release, of_helm, harmless, guarded, addons, create),
      row<UpgradeRelease>("upgrade-release", 15, 300, 4, release, of_helm, harmless, guarded, addons, change),
      row<UnlockRelease>("unlock-release", 5, 480, 4, release, of_helm, harmless, guarded, addons, change),
      row<UninstallRelease>("uninstall-release", 10, 300, 4, release, of_helm, workload, guarded, removal,
                            Verb::remove),
      row<AwaitRelease>("await-release", 60, 900, 8, release, of_host, harmless, unguarded, addons, wait));
}();

}  // namespace tbx
