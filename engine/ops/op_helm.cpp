// Titles and steps of the Helm actions, as people read them.
#include "engine/ops/op_helm.h"

#include <fmt/format.h>

namespace tbx {

std::string InstallRelease::describe() const { return fmt::format("install release {}", target); }
std::vector<std::string> InstallRelease::steps() const {
  return {fmt::format("helm install {} with the chart, version and values from the file", target),
          "label the release with the cluster's ID, so that tbx recognizes it as its own"};
}

std::string UpgradeRelease::describe() const { return fmt::format("upgrade release {}", target); }
std::vector<std::string> UpgradeRelease::steps() const {
  return {fmt::format("helm upgrade {} to the chart, version and values from the file", target),
          "undo manual changes to the release's objects"};
}

std::string UnlockRelease::describe() const { return fmt::format("unlock release {} ({})", target, status); }
std::vector<std::string> UnlockRelease::steps() const {
  return {
      fmt::format(
          "check that the status of {} is still {}, and wait until no other helm command can be working on the release",
          target, status),
      status == "pending-install" || status == "uninstalling"
          ? "uninstall what is left of the release, so that it can be installed again"
          : "roll the release back to its last good revision"};
}

std::string UninstallRelease::describe() const {
  return fmt::format("uninstall release {} from namespace {}", target, namespace_name);
}
std::vector<std::string> UninstallRelease::steps() const {
  return {fmt::format("helm uninstall {} from namespace {}", target, namespace_name)};
}

std::string AwaitRelease::describe() const { return fmt::format("wait for release {} to be ready", target); }
std::vector<std::string> AwaitRelease::steps() const {
  return {fmt::format("wait until everything that {} needs is ready in Kubernetes", target)};
}

}  // namespace tbx
