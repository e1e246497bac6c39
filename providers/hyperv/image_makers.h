// The image-building steps that don't need Hyper-V. They all run on this machine.
#pragma once

#include <filesystem>
#include <functional>
#include <stop_token>

#include "engine/run/provider.h"

namespace tbx {

struct ImageMakers {
  /// Converts the zstd-compressed raw disk `packed` into the virtual disk `vhdx`.
  std::function<Status(const std::filesystem::path& packed, const std::filesystem::path& vhdx,
                       const std::stop_token& stop)>
      unpack_disk = {};
  /// Fetches the container images that are asked for, and writes them to the medium `iso`.
  std::function<Status(const FetchImages& wish, const ApplyContext& context, const std::filesystem::path& iso,
                       const std::stop_token& stop)>
      fetch_images = {};
};

}  // namespace tbx
