// Checks whether the host has enough memory, processors and disk space for the nodes.
#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/views/doctor/finding_parts.h"

namespace tbx {
namespace {

/// The needs of the smallest cluster, used if there is no cluster file.
constexpr std::int64_t least_memory_mib = 2048, least_disk_mib = 10'240;
/// The space that Talos and the images of a few addons take on a disk that grows as it fills.
constexpr std::int64_t disk_of_new_node_mib = 5'120;

bool is_running_there(const HostHealth& host, const std::string& name) {
  return std::ranges::find(host.running, name, &RunningMachine::name) != host.running.end();
}

/// Memory for all nodes of the file, or only for those that are not running yet.
std::int64_t memory_wanted(const Examination& seen, bool is_all) {
  if (seen.spec == nullptr) return least_memory_mib;
  std::int64_t wanted = 0;
  for (const NodeSpec& node : seen.spec->nodes) {
    if (is_all || !is_running_there(seen.host, node.name)) wanted += node.memory_mib;
  }
  return wanted;
}

/// VMs that free enough memory when they stop, the largest first. Empty if even all of them are not enough. Nodes of
/// clusters are left out.
std::vector<std::string> machines_to_stop(const Examination& seen, std::int64_t missing_mib) {
  std::vector<RunningMachine> others = seen.host.running;
  std::erase_if(others, [&](const RunningMachine& machine) {
    return machine.is_node || (seen.spec != nullptr && std::ranges::find(seen.spec->nodes, machine.name,
                                                                         &NodeSpec::name) != seen.spec->nodes.end());
  });
  std::ranges::stable_sort(others, std::ranges::greater{}, &RunningMachine::memory_mib);
  std::vector<std::string> names;
  for (const RunningMachine& machine : others) {
    if (missing_mib <= 0) break;
    names.push_back(shell_quoted(machine.name));
    missing_mib -= machine.memory_mib;
  }
  return missing_mib <= 0 ? names : std::vector<std::string>();
}

/// Nodes of this cluster that the file no longer names. They are deleted after the new ones are Ready.
std::vector<std::string> nodes_to_go(const Examination& seen) {
  std::vector<std::string> names;
  for (const RunningMachine& machine : seen.host.running) {
    const bool is_of_cluster = seen.spec != nullptr && machine.is_node && machine.cluster == seen.spec->name;
    if (is_of_cluster && std::ranges::count(seen.spec->nodes, machine.name, &NodeSpec::name) == 0) {
      names.push_back(machine.name);
    }
  }
  return names;
}

/// Says how much memory other clusters use, such as " The cluster two uses 12Gi."; empty if there are none.
std::string held_by_other_clusters(const Examination& seen) {
  std::map<std::string, std::int64_t> held;
  for (const RunningMachine& machine : seen.host.running) {
    const bool is_own = seen.spec != nullptr && machine.cluster == seen.spec->name;
    if (!machine.cluster.empty() && !is_own) held[machine.cluster] += machine.memory_mib;
  }
  std::string text;
  for (const auto& [cluster, memory_mib] : held) {
    text += fmt::format(" The cluster {} uses {}.", cluster, size_text(memory_mib));
  }
  return text;
}

/// Whether the nodes need more memory than the host has in total.
bool is_beyond_the_host(const Examination& seen) {
  const auto& windows = seen.host.windows;
  return windows && windows->memory_mib > 0 && memory_wanted(seen, true) + memory_of_windows_mib > windows->memory_mib;
}

Found memory_built_in(const Examination& seen) {
  if (seen.spec == nullptr || !is_beyond_the_host(seen)) return {};
  const std::int64_t most = std::max<std::int64_t>(seen.host.windows->memory_mib - memory_of_windows_mib, 0);
  return Finding{
      .id = "memory-built-in",
      .what = fmt::format("The nodes need {} of memory and Windows needs {}, but the host has only {}.",
                          size_text(memory_wanted(seen, true)), size_text(memory_of_windows_mib),
                          size_text(seen.host.windows->memory_mib)),
      .why = fmt::format("Not all nodes will start. Use fewer nodes, or give them less memory: at most {} in total.",
                         size_text(most)),
      .command = edit_command(seen)};
}

Found memory_free(const Examination& seen) {
  const auto& windows = seen.host.windows;
  if (!windows || windows->memory_mib == 0 || (seen.spec != nullptr && is_beyond_the_host(seen))) return {};
  const std::int64_t wanted = memory_wanted(seen, false);
  if (wanted <= windows->free_memory_mib) return {};
  const std::string who =
      seen.spec == nullptr ? "the smallest cluster needs" : "the nodes that are not running yet need";
  Finding found{
      .id = "memory",
      .what = fmt::format("{} of memory is free, but {} {}.{}", size_text(windows->free_memory_mib), who,
                          size_text(wanted), held_by_other_clusters(seen)),
      .why =
          "Hyper-V can't start a VM without enough free memory. Close some programs: the command lists those that "
          "use the most.",
      .command = "Get-Process | Sort-Object WorkingSet64 -Descending | Select-Object -First 9 Name, Id"};
  if (const auto going = nodes_to_go(seen); !going.empty()) {
    found.why = fmt::format(
        "Hyper-V can't start a VM without enough free memory. Old nodes that are no longer in the file still use "
        "memory: {}. Take the new nodes out of the file and apply, which deletes the old ones. Then put the new nodes "
        "back and apply again.",
        fmt::join(going, ", "));
    found.command = edit_command(seen);
    return found;
  }
  const auto names = machines_to_stop(seen, wanted - windows->free_memory_mib);
  if (names.empty()) return found;
  found.why = "Hyper-V can't start a VM without enough free memory. Stop other VMs to free some.";
  found.command = fmt::format("Stop-VM {}", fmt::join(names, ", "));
  found.as_administrator = true;
  return found;
}

Found processors(const Examination& seen) {
  if (seen.spec == nullptr || !seen.host.hyperv || seen.host.hyperv->processors == 0) return {};
  const auto largest = std::ranges::max_element(seen.spec->nodes, {}, &NodeSpec::cpu_count);
  if (largest == seen.spec->nodes.end() || largest->cpu_count <= seen.host.hyperv->processors) return {};
  return Finding{
      .id = "processors",
      .what = fmt::format("{} needs {} CPUs, but the host has only {}.", largest->name, largest->cpu_count,
                          seen.host.hyperv->processors),
      .why = fmt::format("Hyper-V can't start such a VM. Set cpus to {} or less.", seen.host.hyperv->processors),
      .command = edit_command(seen)};
}

/// An image of another architecture would hang in the firmware.
Found architecture(const Examination& seen) {
  const auto& windows = seen.host.windows;
  if (seen.spec == nullptr || !windows || windows->arch.empty() || seen.spec->arch.empty()) return {};
  if (seen.spec->arch == windows->arch) return {};
  return Finding{
      .id = "architecture",
      .what = fmt::format("The file sets talos.arch to {}, but the host is {}.", seen.spec->arch, windows->arch),
      .why = "Hyper-V only runs VMs of the host's own architecture. Remove talos.arch from the file.",
      .command = edit_command(seen)};
}

/// Suggests another folder for the disks: in the file if it sets hyperv.path, otherwise in the host's settings.
void move_disks(const Examination& seen, Finding& found) {
  if (seen.spec != nullptr && !seen.spec->hyperv.path.empty()) {
    found.why += " Set hyperv.path to a folder on another drive.";
    found.command = edit_command(seen);
    return;
  }
  found.why += " The command changes the host's default folder for new disks.";
  found.command = "Set-VMHost -VirtualHardDiskPath \"$env:PUBLIC\\Documents\\Hyper-V\\Virtual Hard Disks\"";
  found.as_administrator = true;
}

std::int64_t disk_taken(const HostHealth& host, const std::string& node) {
  const auto found = std::ranges::find(host.disks, node, &DiskFileHealth::node);
  return found == host.disks.end() ? 0 : found->size_mib;
}

Found disk_room(const Examination& seen) {
  if (!seen.host.disk_folder) return {};
  const DriveHealth* drive = drive_of(seen.host, seen.host.disk_folder->path);
  if (drive == nullptr || drive->is_missing || drive->is_network) return {};
  std::int64_t at_once = least_disk_mib, at_last = least_disk_mib;
  if (seen.spec != nullptr) {
    at_once = at_last = 0;
    for (const NodeSpec& node : seen.spec->nodes) {
      const std::int64_t taken = disk_taken(seen.host, node.name);
      at_once += std::max<std::int64_t>(disk_of_new_node_mib - taken, 0);
      at_last += std::max<std::int64_t>(node.disk_gib * 1024 - taken, 0);
    }
  }
  if (at_last <= drive->free_mib) return {};
  const bool is_needed = at_once > drive->free_mib;
  return Finding{.id = "disk",
                 .level = is_needed ? FindingLevel::needed : FindingLevel::warning,
                 .what = fmt::format("Drive {} has {} free, but the nodes' disks may grow by {}.", drive->letter,
                                     size_text(drive->free_mib), size_text(at_last)),
                 .why = is_needed
                            ? "There is not even enough free space to start the new nodes. Free up space, or set "
                              "hyperv.path to a folder on another drive."
                            : "When the drive is full, Hyper-V pauses the VMs on it. Free up space, or set hyperv.path "
                              "to a folder on another drive.",
                 .command = fmt::format("cleanmgr /d {}", drive->letter)};
}

Found file_system(const Examination& seen) {
  if (!seen.host.disk_folder) return {};
  const DriveHealth* drive = drive_of(seen.host, seen.host.disk_folder->path);
  constexpr std::array<std::string_view, 3> fit{"", "NTFS", "ReFS"};
  if (drive == nullptr || drive->is_network || std::ranges::find(fit, drive->file_system) != fit.end()) return {};
  Finding found{.id = "file-system",
                .what = fmt::format("Drive {} has the file system {}, which can't hold the disks of VMs.",
                                    drive->letter, drive->file_system),
                .why = "Hyper-V's disks need NTFS or ReFS.",
                .command = ""};
  move_disks(seen, found);
  return found;
}

Found compressed(const Examination& seen) {
  const auto& folder = seen.host.disk_folder;
  if (!folder || (!folder->is_compressed && !folder->is_encrypted)) return {};
  const std::string path = shell_quoted(folder->path);
  const std::string state = folder->is_compressed ? "compressed" : "encrypted";
  return Finding{.id = state,
                 .what = fmt::format("The folder {} is {}.", folder->path, state),
                 .why = fmt::format("Hyper-V can't open {0} disks, and new disks in this folder would be {0}.", state),
                 .command = fmt::format("{} {}", folder->is_compressed ? "compact /u" : "cipher /d", path)};
}

/// Checks the folders that the file sets for VMs and images.
Found remote_disks(const Examination& seen) {
  if (seen.spec == nullptr) return {};
  const HypervSpec& hyperv = seen.spec->hyperv;
  for (const auto& [key, path] : {std::pair("hyperv.path", &hyperv.path), {"hyperv.isoPath", &hyperv.iso_path}}) {
    const DriveHealth* drive = drive_of(seen.host, *path);
    const bool is_missing = drive != nullptr && drive->is_missing;
    if (!is_missing && !is_remote(seen.host, *path)) continue;
    return Finding{.id = "disk-drive",
                   .what = fmt::format("{} is set to {}, {}.", key, *path,
                                       is_missing ? "on a drive that does not exist" : "which is on a network share"),
                   .why = "Hyper-V's service can't use this folder. Choose one on a local drive of the host.",
                   .command = edit_command(seen)};
  }
  return {};
}

}  // namespace

std::span<const Check> room_checks() {
  static constexpr std::array checks{architecture, memory_built_in, memory_free, processors,
                                     remote_disks, disk_room,       file_system, compressed};
  return checks;
}

}  // namespace tbx
