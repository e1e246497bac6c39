// Simulates downloading boot images, and growing and deleting disks, which a checkpoint forbids.
#include <algorithm>

#include <fmt/format.h>

#include "providers/sim/systems/perform.h"
#include "providers/sim/world/rules.h"

namespace tbx::sim {

namespace {

tl::unexpected<Error> below_checkpoint(const char* what, const SimDisk& disk) {
  return failure(ErrorKind::rejected,
                 fmt::format("the disk {} has a checkpoint, so Hyper-V can't {} it", disk.path, what),
                 "The operation is not allowed while checkpoints exist. (0x80070020)");
}

void add_image(LiveWorld& live, const std::string& name) {
  if (!std::ranges::binary_search(live.world.host.images, name)) {
    auto& images = change_host(live).images;
    images.push_back(name);
    std::ranges::sort(images);
  }
}

}  // namespace

Status effect(LiveWorld& live, const DownloadImage& op, const Setting&) {
  add_image(live, op.target);
  return {};
}

Status effect(LiveWorld& live, const FetchImages& op, const Setting&) {
  add_image(live, op.image_cache);
  return {};
}

Status effect(LiveWorld& live, const EjectImages& op, const Setting& setting) {
  const std::string key = our_machine_key(live.world, op.target, setting);
  if (key.empty()) {
    return failure(ErrorKind::rejected, fmt::format("there is no VM {}", op.target));
  }
  change_machine(live, key).image_cache.clear();
  settle_machine(live, key);
  return {};
}

Status effect(LiveWorld& live, const GrowDisk& op, const Setting&) {
  std::string key = disk_key(op.target, op.path);
  auto place = live.world.disks.find(key);
  if (place == live.world.disks.end()) {
    return failure(ErrorKind::rejected, fmt::format("there is no disk {}", op.path));
  }
  if (place->second.size_gib >= op.size_gib) {
    return {};
  }
  if (place->second.has_checkpoint) {
    return below_checkpoint("resize", place->second);
  }
  change_disk(live, key).size_gib = op.size_gib;
  return {};
}

Status effect(LiveWorld& live, const DeleteDisk& op, const Setting&) {
  std::string key = disk_key(op.target, op.path);
  auto place = live.world.disks.find(key);
  if (place == live.world.disks.end()) {
    return {};
  }
  if (place->second.has_checkpoint) {
    return below_checkpoint("delete", place->second);
  }
  if (!place->second.attached_to.empty()) {
    return failure(ErrorKind::rejected, fmt::format("the disk {} is in use by a VM", op.path),
                   "The process cannot access the file because it is being used by another process. (0x80070020)");
  }
  std::string cluster = place->second.installed.cluster;
  remove_disk(live, key);
  settle_after_loss(live, cluster, op.target);
  return {};
}

}  // namespace tbx::sim
