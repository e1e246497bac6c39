#include "engine/stages/plan_images.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/ownership.h"

namespace tbx {

const Machine* find_silent_copy(const Observed& found, const Ownership& ours) {
  if (found.host.disk_images_start != Presence::unknown) {
    return nullptr;
  }
  const auto& machines = found.host.machines;
  const auto is_silent = [&](const Machine& machine) {
    const Disk* disk = machine.is_silent && ours.is_ours(machine) ? ours.disk(machine.name) : nullptr;
    return disk != nullptr && is_fresh_copy(*disk);
  };
  const auto place = std::ranges::find_if(machines, is_silent);
  return place == machines.end() ? nullptr : &*place;
}

std::string arch_of(const Planning& planning) {
  const std::string& arch = planning.wanted.arch.empty() ? planning.found.host.arch : planning.wanted.arch;
  return arch.empty() ? "amd64" : arch;
}

std::string iso_name(const Planning& planning, const Foundation& base) {
  const ClusterSpec& wanted = planning.wanted;
  std::string name = fmt::format("{}-{}", base.talos_version, arch_of(planning));
  return wanted.schematic.empty() ? name : name + "-" + wanted.schematic.substr(0, 8);
}

std::string disk_image_name(const Planning& planning, const Foundation& base) {
  return iso_name(planning, base) + ".vhdx";
}

/// A schematic always uses the ISO, because Talos' makers publish checksums only for their own images.
bool copies_disk_images(const Planning& planning) {
  const ClusterSpec& wanted = planning.wanted;
  return !wanted.starts_from_iso && wanted.schematic.empty() &&
         planning.found.host.disk_images_start != Presence::absent && planning.silent_copy == nullptr;
}

Step image_step(const Planning& planning, Foundation& base, const std::string& image) {
  const auto [place, is_new] = base.images.emplace(image, Step{});
  if (is_new && !std::ranges::binary_search(planning.found.host.images, image)) {
    place->second = planning.builder.add({DownloadImage{image},
                                          fmt::format("boot image {} is not in the cache", image),
                                          Impact::none,
                                          {{"image", Existence::absent, Existence::present}}});
  }
  return place->second;
}

bool is_to_change_to_iso(const Planning& planning, const NodePlan& node) {
  return is_fresh_copy(*node.disk) && node.machine->dhcp_address.empty() && !copies_disk_images(planning) &&
         !planning.builder.why_refused(ChangeToIso{node.spec->name, node.machine->id, "", node.spec->disk_gib});
}

void change_to_iso(const Planning& planning, Foundation& base, NodePlan& node) {
  const std::string& name = node.spec->name;
  const std::string iso = iso_name(planning, base);
  const Machine* silent = planning.silent_copy;
  const std::string reason = planning.wanted.starts_from_iso ? "the file says that new nodes start from the ISO"
                             : silent != nullptr
                                 ? fmt::format(
                                       "{} got no IP address within several minutes of booting from "
                                       "the disk image, so tbx uses the ISO instead",
                                       silent->name)
                                 : "VMs on this host can't boot from Talos' disk image, so tbx uses the ISO instead";
  const Step changed = planning.builder.add({ChangeToIso{name, node.machine->id, iso, node.spec->disk_gib},
                                             reason,
                                             Impact::none,
                                             {{"boot", node.disk->mark.image, iso}}},
                                            {image_step(planning, base, iso)});
  node.boot = Boot::blank;
  node.has_image_cache = false;
  node.running = planning.builder.add(
      {StartMachine{name, node.machine->id}, fmt::format("VM {} was turned off for this change", name)}, {changed});
}

}  // namespace tbx
