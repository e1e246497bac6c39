#include "cli/wiring/needed_tools.h"

#include <fmt/format.h>

#include <algorithm>

#include "providers/helm/tool/helm_command.h"
#include "providers/talos/tool/client_version.h"

namespace tbx {
namespace {

/// The lab's scenarios run this minor release of helm (scripts/lab_tools.sh). A test keeps the two equal.
Version tried_helm_version() { return {4, 1, 4, ""}; }

Version version_of(const std::string& text) { return parse_version(text).value_or(Version{}); }

/// Returns the latest known patch of a minor release, or patch 0 if none is known.
Version latest_patch(const MinorRelease& release) {
  return parse_version(latest_talos_patch(release.minor)).value_or(Version{release.major, release.minor, 0, ""});
}

MinorRelease minor_of(const Version& version) { return {version.major, version.minor}; }

NeededTool needed_talosctl(const ClusterSpec& wanted, const std::vector<std::string>& running_talos) {
  const Version talos = version_of(wanted.talos_version);
  const MinorRelease target = minor_of(talos);
  ReleaseRange fitting =
      fitting_talosctl(running_talos).value_or(ReleaseRange{target, {target.major, target.minor + 1}, target});
  // An upgrade goes only as far as talosctl knows the target, so pick the fitting release that is closest to the
  // target.
  fitting.oldest = std::clamp(target, fitting.oldest, fitting.newest);
  fitting.best = fitting.oldest;
  return {"talosctl", fitting, fitting.holds(target) ? talos : latest_patch(fitting.oldest)};
}

/// Source: Kubernetes' version skew policy.
NeededTool needed_kubectl(const ClusterSpec& wanted) {
  const std::string& named = wanted.kubernetes_version;
  const Version kubernetes = version_of(named.empty() ? default_kubernetes_version(wanted.talos_version) : named);
  const MinorRelease best = minor_of(kubernetes);
  return {"kubectl", {{best.major, best.minor - 1}, {best.major, best.minor + 1}, best}, kubernetes};
}

NeededTool needed_helm() {
  const Version tried = tried_helm_version();
  return {"helm", {.oldest = {oldest_helm.major, oldest_helm.minor}, .best = minor_of(tried)}, tried};
}

}  // namespace

std::vector<NeededTool> needed_tools(const ClusterSpec& wanted, const std::vector<std::string>& running_talos) {
  return {needed_talosctl(wanted, running_talos), needed_kubectl(wanted), needed_helm()};
}

FittingReleases fitting_releases(const ClusterSpec& wanted) {
  FittingReleases fitting;
  for (const NeededTool& tool : needed_tools(wanted)) fitting.emplace(tool.name, tool.fitting);
  return fitting;
}

std::string range_text(const ReleaseRange& range) {
  std::string oldest = fmt::format("{}.{}", range.oldest.major, range.oldest.minor);
  if (range.newest == ReleaseRange{}.newest) return oldest + " or newer";
  if (range.newest == range.oldest) return oldest;
  const bool are_neighbours = range.newest == MinorRelease{range.oldest.major, range.oldest.minor + 1};
  return fmt::format("{} {} {}.{}", oldest, are_neighbours ? "or" : "to", range.newest.major, range.newest.minor);
}

}  // namespace tbx
