#include "engine/facts/shareable.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/facts/machine_paths.h"

namespace tbx {
namespace {

/// No cluster and no VM can have this name.
constexpr const char* another_cluster = "(another cluster)";

/// Whether a VM or folder is named like the cluster's nodes. If somebody else owns it, it may block a node's name.
bool has_prefix_of_cluster(const std::string& name, const std::string& cluster) {
  return name.starts_with(cluster + "-");
}

/// Reduces a foreign VM to the facts that plans need: its name if a node could want that name, and its cluster's node
/// subnet, which a new cluster has to avoid. Empty if plans need nothing.
std::optional<Machine> known_of_stranger(const Machine& machine, const std::string& cluster) {
  Machine known;
  if (!machine.mark.cluster.empty()) {
    known.name = another_cluster;
    known.mark.cluster = another_cluster;
    known.mark.node_subnet = machine.mark.node_subnet;
  }
  if (has_prefix_of_cluster(machine.name, cluster)) {
    known.name = machine.name;
    known.id = machine.id;
  }
  return known.name.empty() ? std::nullopt : std::optional(std::move(known));
}

std::vector<Machine> without_strangers(const std::vector<Machine>& machines, const std::string& cluster) {
  std::vector<Machine> kept;
  for (const Machine& machine : machines) {
    if (machine.mark.cluster == cluster) {
      kept.push_back(machine);
    } else if (auto known = known_of_stranger(machine, cluster)) {
      kept.push_back(*std::move(known));
    }
  }
  std::ranges::sort(kept, {}, [](const Machine& each) { return std::tie(each.name, each.id, each.mark.node_subnet); });
  kept.erase(std::ranges::unique(kept).begin(), kept.end());  // list each other cluster once
  return kept;
}

}  // namespace

Observed shareable(Observed found, const std::string& cluster) {
  found.host.machines = without_strangers(found.host.machines, cluster);
  std::erase_if(found.host.disks, [&](const Disk& disk) {
    return disk.mark.cluster.empty() ? !has_prefix_of_cluster(disk.node, cluster) : disk.mark.cluster != cluster;
  });
  std::erase_if(found.host.images, [&](const std::string& image) {
    return is_image_cache(image) && !image.starts_with("images-" + cluster + "-");
  });
  found.host.neighbours.clear();
  return without_machine_paths(std::move(found));
}

}  // namespace tbx
