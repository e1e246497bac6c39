// Small parts of the host's state: the kinds of images, a cluster's own switch, and the settings of a VM.
#pragma once

#include <string>
#include <string_view>

#include <boost/describe.hpp>

namespace tbx {

/// Whether new disks are copied from this boot image, such as v1.12.4-amd64.vhdx. Talos installs itself from all
/// others.
constexpr bool is_disk_image(std::string_view image) { return image.ends_with(".vhdx"); }

/// Whether this is an ISO of container images from `tbx fetch`, such as images-lab-0a1b2c3d. Nothing boots from it.
constexpr bool is_image_cache(std::string_view image) { return image.starts_with("images-"); }

struct OwnSwitch {
  std::string name;        ///< see own_switch_name(); empty if the host has no such switch
  std::string cluster;     ///< the owner in the switch's notes, as in Mark; empty if tbx did not make the switch
  std::string cluster_id;  ///< the owner's ID, as in Mark
  std::string card;        ///< Windows' name for the host's network card on this switch
  std::string subnet;      ///< the CIDR of the host's address on this switch; empty if it has none
  bool operator==(const OwnSwitch&) const = default;
};
BOOST_DESCRIBE_STRUCT(OwnSwitch, (), (name, cluster, cluster_id, card, subnet))

/// The VM settings, besides the sizes, that Talos depends on and that somebody may have changed.
enum class MachineSetting { secure_boot, dynamic_memory, checkpoints };
BOOST_DESCRIBE_ENUM(MachineSetting, secure_boot, dynamic_memory, checkpoints)

/// Whether Hyper-V can change this setting only while the VM is off.
constexpr bool needs_machine_off(MachineSetting setting) {
  return setting == MachineSetting::secure_boot || setting == MachineSetting::dynamic_memory;
}

}  // namespace tbx
