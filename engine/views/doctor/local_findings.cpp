// Checks whether the folder of the cluster file is a good place, and whether tbx may write its files.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "engine/views/doctor/finding_parts.h"

namespace tbx {
namespace {

/// Moves only the cluster file and _out: everything else in such a folder belongs to somebody else.
std::string move_away_command(const Examination& seen) {
  constexpr std::string_view own_folder = "mkdir $env:USERPROFILE\\lab -Force; ";
  if (seen.local.spec_file.empty()) return fmt::format("{}cd $env:USERPROFILE\\lab", own_folder);
  const char slash = seen.local.folder.find('\\') == std::string::npos ? '/' : '\\';
  return fmt::format("{}Get-Item {}, {} -ErrorAction SilentlyContinue | Move-Item -Destination $env:USERPROFILE\\lab",
                     own_folder, shell_quoted(seen.local.spec_file), shell_quoted(seen.local.folder + slash + "_out"));
}

Finding ill_placed(const Examination& seen, std::string id, std::string_view where, std::string why) {
  return Finding{.id = std::move(id),
                 .level = FindingLevel::warning,
                 .what = fmt::format("The folder {} {}.", seen.local.folder, where),
                 .why = std::move(why),
                 .command = move_away_command(seen)};
}

/// An administrator's PowerShell opens in System32.
Found folder_of_windows(const Examination& seen) {
  if (!lies_in(seen.local.folder, seen.local.windows_folder)) return {};
  return ill_placed(
      seen, "folder-of-windows", "belongs to Windows",
      "A Windows update may delete the cluster file and its secrets in this folder. Use a folder of your own.");
}

Found folder_in_cloud(const Examination& seen) {
  const auto holds = [&](const std::string& cloud) { return lies_in(seen.local.folder, cloud); };
  if (std::ranges::none_of(seen.local.cloud_folders, holds)) return {};
  return ill_placed(
      seen, "folder-in-cloud", "is in OneDrive",
      "The cluster's secrets are in the folder _out beside the cluster file, and would be uploaded. OneDrive also "
      "locks files while tbx writes them.");
}

Found folder_on_network(const Examination& seen) {
  if (!is_remote(seen.host, seen.local.folder)) return {};
  return ill_placed(
      seen, "folder-on-network", "is on the network",
      "A PowerShell that runs as administrator does not see your mapped drives, and neither does the Hyper-V service.");
}

bool is_protected(const ProtectionHealth& protection, std::string_view folder) {
  constexpr std::array<std::string_view, 6> always{"Documents", "Desktop", "Pictures", "Music", "Videos", "Favorites"};
  const bool is_own = !protection.profile.empty() && std::ranges::any_of(always, [&](std::string_view name) {
    return lies_in(folder, fmt::format("{}/{}", protection.profile, name));
  });
  return is_own ||
         std::ranges::any_of(protection.folders, [&](const std::string& each) { return lies_in(folder, each); });
}

Found folder_protected(const Examination& seen) {
  const auto& protection = seen.host.protection;
  if (!protection || !protection->is_on || !is_protected(*protection, seen.local.folder)) return {};
  const auto is_tbx = [](const std::string& program) { return program.ends_with("tbx.exe"); };
  if (std::ranges::any_of(protection->allowed, is_tbx)) return {};
  return Finding{.id = "folder-protected",
                 .what = fmt::format("Windows Security blocks programs that write to {}.", seen.local.folder),
                 .why =
                     "tbx has to save the cluster's credentials in this folder, and the ransomware protection of "
                     "Windows blocks that. The command adds tbx to the programs that may write here.",
                 .command = "Add-MpPreference -ControlledFolderAccessAllowedApplications (Get-Command tbx).Source",
                 .as_administrator = true};
}

/// Only a cluster file with routes needs the hosts file.
Found hosts_file(const Examination& seen) {
  if (seen.local.hosts_problem.empty()) return {};
  const bool is_needed = seen.spec != nullptr && !seen.spec->routes.empty();
  if (seen.spec != nullptr && !is_needed) return {};
  return Finding{.id = "hosts-file",
                 .level = is_needed ? FindingLevel::needed : FindingLevel::warning,
                 .what = fmt::format("The hosts file can't be written: {}.", seen.local.hosts_problem),
                 .why = fmt::format("The host names of the dashboards resolve only if tbx can add them to {}.",
                                    seen.local.hosts_file),
                 .command = seen.local.is_hosts_file_locked
                                ? fmt::format("attrib -r {}", shell_quoted(seen.local.hosts_file))
                                : elevate_command(seen),
                 .as_administrator = seen.local.is_hosts_file_locked};
}

}  // namespace

std::span<const Check> local_checks() {
  static constexpr std::array checks{folder_of_windows, folder_in_cloud, folder_on_network, folder_protected,
                                     hosts_file};
  return checks;
}

}  // namespace tbx
