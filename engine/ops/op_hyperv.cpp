// Titles and steps of the Hyper-V actions, as people read them.
#include "engine/ops/op_hyperv.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <iterator>

#include "specs/base/described.h"
#include "specs/base/text_layout.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

std::string sizes(int cpu_count, std::int64_t memory_mib) {
  return fmt::format("{}, {}", counted(static_cast<std::size_t>(cpu_count), "CPU"), memory_text(memory_mib));
}

std::string setting_name(MachineSetting setting) {
  std::string name = enum_name(setting);
  std::ranges::replace(name, '-', ' ');
  return name;
}

std::string parts_of(const ConfigureMachine& op) {
  std::vector<std::string> parts;
  std::ranges::transform(op.settings, std::back_inserter(parts), setting_name);
  if (!op.switch_name.empty()) parts.push_back("switch " + op.switch_name);
  return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace

std::string DownloadImage::describe() const { return fmt::format("download image {}", target); }
std::vector<std::string> DownloadImage::steps() const {
  if (is_disk_image(target)) {
    return {
        "download the disk image that the Talos project publishes, and verify its checksum",
        fmt::format("save the image as the virtual disk {} in the host's cache, unless it is there already", target)};
  }
  return {fmt::format("download Talos' boot image {} into the host's cache, unless it is there already", target)};
}

std::string FetchImages::describe() const { return fmt::format("fetch the container images of {}", target); }
std::vector<std::string> FetchImages::steps() const {
  return {"list the container images that Kubernetes and the file's charts need",
          "download the images that are not on this computer yet, with talosctl",
          fmt::format("write the images to the ISO {}, which Talos reads as its image cache", image_cache)};
}

std::string EjectImages::describe() const { return fmt::format("eject the ISO with container images from {}", target); }
std::vector<std::string> EjectImages::steps() const {
  return {fmt::format("take the ISO with container images out of the DVD drive of {}", target)};
}

std::string CreateDisk::describe() const { return fmt::format("create disk of {} ({}Gi)", target, size_gib); }
std::vector<std::string> CreateDisk::steps() const {
  return {fmt::format(
              "record in the disk's folder that the disk belongs to {}, with its cluster, MAC address and node address",
              target),
          mark->image.empty()
              ? fmt::format("create an empty disk of {}Gi there, which uses space on the host only as it fills up",
                            size_gib)
              : fmt::format("copy {} there, as a disk of {}Gi, which uses space on the host only as it fills up",
                            mark->image, size_gib)};
}

std::string GrowDisk::describe() const { return fmt::format("resize disk of {} to {}Gi", target, size_gib); }
std::vector<std::string> GrowDisk::steps() const {
  return {fmt::format("resize {} to {}Gi, while the VM is off", path, size_gib),
          "Talos uses the new space from its next start on"};
}

std::string DeleteDisk::describe() const { return fmt::format("delete disk of {} ({})", target, path); }
std::vector<std::string> DeleteDisk::steps() const {
  return {"check that the file that tbx keeps beside the disk names this cluster and node",
          fmt::format("delete {}", path)};
}

std::string CreateMachine::describe() const {
  return fmt::format("create machine {} ({})", target, sizes(cpu_count, memory_mib));
}
std::vector<std::string> CreateMachine::steps() const {
  const std::string second_card =
      mark->own_mac.empty() ? "" : ", and a second network card on the cluster's own switch";
  return {"check that no other VM has this name",
          fmt::format("create the VM with {} on the switch {}, with the MAC address that is recorded beside its disk{}",
                      sizes(cpu_count, memory_mib), switch_name, second_card),
          image.empty() && image_cache.empty() ? std::string("attach the VM's disk")
          : image.empty() ? fmt::format("attach the VM's disk and the ISO with container images {}", image_cache)
                          : fmt::format("attach the VM's disk and the boot image {}", image),
          "write the cluster and the node's name into the VM's notes"};
}

std::string ResizeMachine::describe() const {
  return fmt::format("resize machine {} to {}", target, sizes(cpu_count, memory_mib));
}
std::vector<std::string> ResizeMachine::steps() const {
  return {fmt::format("set the VM with the ID {} to {}, while it is off", machine_id, sizes(cpu_count, memory_mib))};
}

std::string ConfigureMachine::describe() const {
  return fmt::format("configure machine {} ({})", target, parts_of(*this));
}
std::vector<std::string> ConfigureMachine::steps() const {
  std::vector<std::string> steps{
      fmt::format("check that the notes of the VM with the ID {} still say that it is {}", machine_id, target)};
  if (!settings.empty()) steps.push_back("change the VM's settings to what Talos needs");
  if (!switch_name.empty()) {
    steps.push_back(fmt::format("connect the VM's network card to the switch {}", switch_name));
  }
  return steps;
}

std::string StartMachine::describe() const { return fmt::format("start machine {}", target); }
std::vector<std::string> StartMachine::steps() const { return {"start the VM, unless it is running already"}; }

std::string StopMachine::describe() const { return fmt::format("stop machine {}", target); }
std::vector<std::string> StopMachine::steps() const {
  return {fmt::format("ask Talos on {} to shut down, unless the VM is off already; if Talos does not answer, shut "
                      "the VM down through Hyper-V",
                      target),
          fmt::format("wait until the VM with the ID {} is off", machine_id),
          "if the VM still runs after two thirds of the deadline, power it off hard, and report that"};
}

std::string DeleteMachine::describe() const { return fmt::format("delete machine {}", target); }
std::vector<std::string> DeleteMachine::steps() const {
  return {fmt::format("check that the name and the notes of the VM with the ID {} still say that it is {}", machine_id,
                      target),
          "delete that VM; its disk stays"};
}

std::string MarkBootstrapping::describe() const { return fmt::format("mark {} as bootstrapping", target); }
std::vector<std::string> MarkBootstrapping::steps() const {
  return {fmt::format("record in the notes of VM {} that etcd is being bootstrapped there, and nowhere else", target)};
}

std::string MarkBootstrapped::describe() const { return fmt::format("mark {} as bootstrapped", target); }
std::vector<std::string> MarkBootstrapped::steps() const {
  return {fmt::format("record in the notes of VM {} that etcd was bootstrapped, so that it is never bootstrapped again",
                      target)};
}

std::string MarkBooted::describe() const { return fmt::format("mark {} as booted", target); }
std::vector<std::string> MarkBooted::steps() const {
  return {
      fmt::format("record in tbx's file beside the disk of {} that Talos has booted from the disk, so it may hold data",
                  target),
      "remember for later plans that VMs on this host can boot from Talos' disk image"};
}

std::string SetProtection::describe() const {
  return fmt::format("{} {}", is_protected ? "protect" : "end the protection of", target);
}
std::vector<std::string> SetProtection::steps() const {
  return {is_protected ? fmt::format("record in the notes of VM {} that it is protected: the VM and its disk can't be "
                                     "deleted until you remove protect from the file and apply that",
                                     target)
                       : fmt::format("record in the notes of VM {} that it is no longer protected", target)};
}

std::string MarkAsleep::describe() const { return fmt::format("mark {} as asleep", target); }
std::vector<std::string> MarkAsleep::steps() const {
  return {fmt::format(
      "record in the notes of all VMs of {} that the cluster is stopped: only `tbx start` starts them again", target)};
}

std::string MarkAwake::describe() const { return fmt::format("mark {} as awake", target); }
std::vector<std::string> MarkAwake::steps() const {
  return {fmt::format("write into the notes of all VMs of {} that the cluster is no longer stopped", target)};
}

std::string ChangeToIso::describe() const { return fmt::format("boot {} from the ISO {}", target, image); }
std::vector<std::string> ChangeToIso::steps() const {
  return {fmt::format("check that the disk of {} holds nothing but the copy of Talos' disk image", target),
          fmt::format("power off the VM with the ID {}", machine_id),
          fmt::format("replace the disk with an empty one of {}Gi, and attach the boot image {}", size_gib, image),
          "remember that VMs on this host can't boot from Talos' disk image, so that later plans use the ISO"};
}

std::string AwaitAddress::describe() const { return fmt::format("wait for {} to get an address", target); }
std::vector<std::string> AwaitAddress::steps() const {
  return {
      fmt::format("find the IP address that DHCP gave to {}, by its MAC address", target),
      "if the VM still has no address after a few minutes, reconnect its network card, so that Talos asks DHCP again",
      "wait until Talos answers at this address, which takes longer than getting the address"};
}

}  // namespace tbx
