// Checks that a run changes neither what belongs to others nor the Node names of a cluster that scripts made.
#include <algorithm>

#include <fmt/format.h>

#include "providers/sim/check/checkers.h"
#include "providers/sim/systems/script_made.h"

namespace tbx::sim {

namespace {

/// Finds the same VM in `after`, also if adoption or release changed its key. Returns null if the VM is gone.
const SimMachine* now_of(const std::string& key, const SimMachine& machine, const World& after) {
  if (const auto now = after.machines.find(key); now != after.machines.end()) return &now->second;
  const auto now = std::ranges::find_if(after.machines, [&](const auto& each) { return each.second.id == machine.id; });
  return now == after.machines.end() ? nullptr : &now->second;
}
const SimDisk* now_of(const std::string& key, const SimDisk&, const World& after) {
  const auto now = after.disks.find(key);
  return now == after.disks.end() ? nullptr : &now->second;
}

/// Returns the key of the first foreign value that changed, or an empty text. `same` ignores the state of guests, which
/// changes by itself.
template <class Map, class IsForeign, class Same>
std::string first_changed(const Map& before, const World& after, const IsForeign& foreign, const Same& same) {
  for (const auto& [key, value] : before) {
    if (!foreign(value)) {
      continue;
    }
    const auto* now = now_of(key, value, after);
    if (now == nullptr || !same(value, *now)) {
      return key;
    }
  }
  return {};
}

}  // namespace

void Checkers::check_foreign(const Step& step) {
  // An adopted VM gets tbx's notes, and nothing else about it changes.
  const auto* adoption = std::get_if<AdoptMachine>(step.op);
  const std::string adopted = adoption == nullptr ? "" : adoption->machine_id;
  auto theirs = [&](const auto& value) { return value.mark.cluster != spec_.name; };
  std::string machine =
      first_changed(step.before.machines, step.after, theirs, [&](const SimMachine& left, const SimMachine& right) {
        const bool is_marked = left.mark == right.mark && left.disk == right.disk;
        return left.cpu_count == right.cpu_count && left.power == right.power && left.memory_mib == right.memory_mib &&
               left.switch_name == right.switch_name && (is_marked || left.id == adopted);
      });
  const auto their_disk = [&](const SimDisk& disk) {
    return theirs(disk) && (adopted.empty() || disk.attached_to != adopted);
  };
  std::string disk = first_changed(step.before.disks, step.after, their_disk,
                                   [](const SimDisk& left, const SimDisk& right) { return left == right; });
  auto foreign_lines = [&](const World& world) {
    std::vector<HostsLine> lines;
    std::ranges::copy_if(world.hosts_file, std::back_inserter(lines),
                         [&](const HostsLine& line) { return line.cluster != spec_.name; });
    return lines;
  };
  std::string line = foreign_lines(step.before) == foreign_lines(step.after) ? "" : "a line of the hosts file";
  for (const std::string& what : {machine, disk, line}) {
    if (!what.empty()) {
      report(step.after, "not-ours",
             fmt::format("{} changed {}, which does not belong to this cluster", id_of(*step.op), what));
    }
  }
}

/// Checks that no step changes a release or route that somebody else installed, as long as the cluster exists.
void Checkers::check_installed_by_others(const Step& step) {
  const SimCluster* before = cluster_named(step.before, spec_.name);
  const SimCluster* after = cluster_named(step.after, spec_.name);
  if (before == nullptr || after == nullptr || before->facts.id != after->facts.id) return;
  std::string what;
  for (const auto& [name, release] : before->releases) {
    const auto now = after->releases.find(name);
    const bool is_same = now != after->releases.end() && now->second.revision == release.revision &&
                         now->second.values == release.values && now->second.owner == release.owner;
    if (release.owner.empty() && !is_same) what = "the release " + name;
  }
  for (const auto& [name, route] : before->routes) {
    const auto now = after->routes.find(name);
    if (!route.ours && (now == after->routes.end() || now->second != route)) what = "the route " + name;
  }
  if (!what.empty()) {
    report(step.after, "not-ours",
           fmt::format("{} changed {}, which does not belong to this cluster", id_of(*step.op), what));
  }
}

/// Kubernetes treats a renamed node as a new one, and the data in its local volumes is lost.
void Checkers::check_host_names(const Step& step) {
  for (const auto& [key, machine] : step.before.machines) {
    const SimMachine* now = now_of(key, machine, step.after);
    const SimDisk* before = disk_in(step.before, machine);
    const SimDisk* after = now == nullptr ? nullptr : disk_in(step.after, *now);
    if (before == nullptr || after == nullptr || before->id != after->id || !is_of_scripts(*before)) continue;
    const std::string was = host_name_of(machine, *before);
    const std::string is = host_name_of(*now, *after);
    if (was != is) report(step.after, "host-name", fmt::format("{} called {} {}", id_of(*step.op), was, is));
  }
}

}  // namespace tbx::sim
