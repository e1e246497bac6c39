// The conditions that keep a machine from finishing its boot or from stopping, or its Talos from answering.
#include <algorithm>

#include "engine/configs/machine_config.h"
#include "providers/sim/world/live_world.h"
#include "providers/sim/world/state.h"
#include "specs/versions/versions.h"

namespace tbx::sim {

namespace {

/// Talos starts etcd and the kubelet once its clock is set, or once the boot timeout of its config is over. How long
/// that takes is not simulated. Source: Talos 1.11 to 1.14, internal/app/machined/pkg/controllers/time/sync.go.
bool waits_for_time(const World& world, const Installed& installed) {
  return world.host.lacks_time_servers && !installed.config.contains("machine.time.bootTimeout") &&
         !installed.config.contains("TimeSyncConfig.bootTimeout");
}

}  // namespace

std::string hidden_talos(std::string_view node) { return "talos " + std::string(node); }

bool is_talos_hidden(const World& world, std::string_view node) {
  return std::ranges::binary_search(world.disturbances.hidden, hidden_talos(node));
}

std::string boot_waits_for(const World& world, const SimMachine& machine) {
  const SimDisk* disk = disk_in(world, machine);
  if (disk == nullptr) {
    return {};
  }
  if (waits_for_time(world, disk->installed)) {
    return "time: time is not synced";
  }
  const bool lacks_images = machine.image_cache.empty() && disk->installed.config.contains(image_cache_switch);
  return lacks_images ? "services: kubelet not running" : "";
}

/// Source: siderolabs/talos, "fix: handle image cache being disabled", in v1.13.6 and v1.14.0.
bool hangs_at_stop(const World& world, const SimMachine& machine) {
  const SimDisk* disk = disk_in(world, machine);
  return machine.guest.has_read_medium && disk != nullptr && is_older(disk->installed.version, "v1.13.6") &&
         !disk->installed.config.contains(image_cache_switch);
}

}  // namespace tbx::sim
