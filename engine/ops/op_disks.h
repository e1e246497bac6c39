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
/// The container images that the file's nodes run, on one medium for all of them.
struct FetchImages {
  std::string target;
  std::string image_cache;         ///< its name among the host's images
  std::string arch;                ///< amd64 or arm64
  std::string kubernetes_version;  ///< with the leading v
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const FetchImages&) const = default;
};
/// Its node has what it needed of the medium.
struct EjectImages {
  std::string target;
  std::string machine_id;  ///< empty: of the machine that this plan makes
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
  bool replaces_node = false;  ///< the user asked for this node to be made anew
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const DeleteDisk&) const = default;
};
/// For a machine that does not come up from a copy of a disk image: a blank disk in its place, and the ISO. It is off
/// then, and the host remembers it.
struct ChangeToIso {
  std::string target;
  std::string machine_id;
  std::string image;
  std::int64_t size_gib = 0;  ///< of the blank disk
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const ChangeToIso&) const = default;
};

}  // namespace tbx
