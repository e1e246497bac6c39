// The ops of Hyper-V for boot images and disks. Their rows are in op_hyperv.h.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/facts/observed_host.h"
#include "specs/base/boxed.h"

namespace tbx {

struct DownloadImage {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const DownloadImage&) const = default;
};
/// Writes the container images that the file's nodes need to one ISO, which all nodes share.
struct FetchImages {
  std::string target;
  std::string image_cache;         ///< the ISO's name among the host's images
  std::string arch;                ///< amd64 or arm64
  std::string kubernetes_version;  ///< with the leading v
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const FetchImages&) const = default;
};
/// Ejects the ISO of container images once the node has copied what it needs.
struct EjectImages {
  std::string target;
  std::string machine_id;  ///< empty if this plan creates the VM
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const EjectImages&) const = default;
};
struct CreateDisk {
  std::string target;
  std::int64_t size_gib = 0;
  Boxed<Mark> mark;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const CreateDisk&) const = default;
};
struct GrowDisk {
  std::string target;
  std::string path;
  std::int64_t size_gib = 0;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const GrowDisk&) const = default;
};
struct DeleteDisk {
  std::string target;
  std::string path;
  bool replaces_node = false;  ///< the user asked to replace this node
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const DeleteDisk&) const = default;
};
/// Gives a VM that does not boot from a copied disk image a blank disk and the ISO instead. The VM is off afterwards,
/// and the host remembers that disk images don't boot.
struct ChangeToIso {
  std::string target;
  std::string machine_id;
  std::string image;
  std::int64_t size_gib = 0;  ///< the size of the blank disk
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const ChangeToIso&) const = default;
};

}  // namespace tbx
