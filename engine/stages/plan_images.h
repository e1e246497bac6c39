// Chooses the images that new machines boot from, for the stages that create machines.
#pragma once

#include "engine/stages/planning.h"

namespace tbx {

/// The nodes' architecture: the one in the file, else the host's.
std::string arch_of(const Planning& planning);
// Names of boot images, as HostState::images has them.
std::string iso_name(const Planning& planning, const Foundation& base);
std::string disk_image_name(const Planning& planning, const Foundation& base);
/// Whether new disks are copies of Talos' disk image; else Talos installs itself from the ISO.
bool copies_disk_images(const Planning& planning);
/// Plans the download of the image. Returns no step if the image is already in the host's cache.
Step image_step(const Planning& planning, Foundation& base, const std::string& image);
/// Whether the node must change to the ISO, because its VM does not boot from the copied disk image. Pre: the node has
/// a VM and a disk.
bool is_to_change_to_iso(const Planning& planning, const NodePlan& node);
void change_to_iso(const Planning& planning, Foundation& base, NodePlan& node);

/// Picks one of the ISOs that `tbx fetch` made for this cluster, preferably the one for exactly this file. Nodes
/// download the images that it lacks. Empty if there is no such ISO.
std::string image_cache_at_hand(const Planning& planning, const Foundation& base);
/// Plans the ISO of container images for this file. Returns no step if that ISO exists.
Step fetch_images(const Planning& planning, const Foundation& base);
/// Switches the image cache on in `config` if the node is to take its images from the ISO in its drive.
void turn_image_cache_on(const NodePlan& node, std::map<std::string, std::string>& config);
/// Whether the node hangs at boot because its running config reads images from an ISO that somebody ejected, and
/// applying the wanted config would fix that.
bool waits_for_image_cache(const NodePlan& node, const std::map<std::string, std::string>& wanted);
/// Ejects the ISOs once everything is ready, except on nodes whose Talos version can't unmount them.
void release_image_caches(const Planning& planning, const Foundation& base, const Nodes& nodes,
                          const AddonSteps& addons);

}  // namespace tbx
