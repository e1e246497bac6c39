// Checks that the tools which tbx needs are installed, in a suitable version.
#include <algorithm>
#include <array>
#include <cstdlib>

#include <fmt/format.h>

#include "engine/views/doctor/finding_parts.h"
#include "specs/versions/versions.h"

namespace tbx {
namespace {

/// Creates a cluster file first if there is none: the file decides which releases fit.
std::string install_command(const Examination& seen) {
  const std::string& file = seen.local.spec_file;
  return file.empty() ? "tbx init lab; tbx tools cluster.yaml --install" : fmt::format("tbx tools {} --install", file);
}

const ToolHealth* tool_named(const Examination& seen, std::string_view name) {
  const auto found = std::ranges::find(seen.local.tools, name, &ToolHealth::name);
  return found == seen.local.tools.end() ? nullptr : &*found;
}

Found tool_missing(const Examination& seen, std::string_view name, std::string_view use) {
  const ToolHealth* tool = tool_named(seen, name);
  if (tool == nullptr || tool->problem.empty()) return {};
  return Finding{.id = std::string(name),
                 .what = tool->problem + ".",
                 .why = fmt::format("tbx needs {} to {}.", name, use),
                 .command = install_command(seen)};
}

const Version oldest_helm{3, 18, 0, ""};

std::optional<Version> version_of(const Examination& seen, std::string_view name) {
  const ToolHealth* tool = tool_named(seen, name);
  return tool == nullptr ? std::nullopt : parse_version(tool->version);
}

Finding does_not_fit(const Examination& seen, std::string_view name, FindingLevel level, std::string why) {
  return Finding{.id = fmt::format("{}-version", name),
                 .level = level,
                 .what = fmt::format("The installed {} is {}.", name, tool_named(seen, name)->version),
                 .why = std::move(why),
                 .command = install_command(seen)};
}

std::string talos_version(const Examination& seen) {
  return seen.spec == nullptr || seen.spec->talos_version.empty() ? default_talos_version() : seen.spec->talos_version;
}

/// Only a warning if the file does not set the version: a running cluster may have another one than the default.
FindingLevel level_by(const Examination& seen, VersionFrom from) {
  return seen.spec != nullptr && from == VersionFrom::file ? FindingLevel::needed : FindingLevel::warning;
}

Found talosctl_missing(const Examination& seen) { return tool_missing(seen, "talosctl", "talk to the nodes"); }
Found kubectl_missing(const Examination& seen) { return tool_missing(seen, "kubectl", "talk to Kubernetes"); }
Found helm_missing(const Examination& seen) { return tool_missing(seen, "helm", "install addons"); }

/// talosctl has to be as new as the cluster's Talos, or one minor release newer.
Found talosctl_unfit(const Examination& seen) {
  const auto client = version_of(seen, "talosctl"), talos = parse_version(talos_version(seen));
  if (!client || !talos || (client->minor >= talos->minor && client->minor <= talos->minor + 1)) return {};
  return does_not_fit(
      seen, "talosctl", seen.spec == nullptr ? FindingLevel::warning : level_by(seen, seen.spec->talos_version_from),
      fmt::format("Talos {} needs talosctl 1.{} or 1.{}.", talos_version(seen), talos->minor, talos->minor + 1));
}

/// Source: Kubernetes' version skew policy.
Found kubectl_unfit(const Examination& seen) {
  const std::string named = seen.spec == nullptr ? std::string() : seen.spec->kubernetes_version;
  const std::string wanted = named.empty() ? default_kubernetes_version(talos_version(seen)) : named;
  const auto client = version_of(seen, "kubectl"), cluster = parse_version(wanted);
  if (!client || !cluster || std::abs(client->minor - cluster->minor) <= 1) return {};
  return does_not_fit(
      seen, "kubectl", FindingLevel::warning,
      fmt::format("Kubernetes {} only supports kubectl 1.{} to 1.{}.", wanted, cluster->minor - 1, cluster->minor + 1));
}

Found helm_unfit(const Examination& seen) {
  const auto client = version_of(seen, "helm");
  if (!client || *client >= oldest_helm) return {};
  return does_not_fit(seen, "helm", FindingLevel::needed, "tbx needs helm 3.18 or newer.");
}

}  // namespace

std::span<const Check> tool_checks() {
  static constexpr std::array checks{talosctl_missing, talosctl_unfit, kubectl_missing,
                                     kubectl_unfit,    helm_missing,   helm_unfit};
  return checks;
}

}  // namespace tbx
