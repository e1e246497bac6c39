// Container images on this machine, each in a folder of its own, laid out as Talos' image cache has them.
#pragma once

#include <cstdint>
#include <filesystem>
#include <stop_token>
#include <string>

#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

struct StoredImage {
  std::string name;
  std::string digest;      ///< of its manifest, as its registry gives it: "sha256:" and 64 digits
  std::int64_t bytes = 0;  ///< as they came
  std::filesystem::path folder = {};
  bool operator==(const StoredImage&) const = default;
};

class ImageStore {
 public:
  /// `arch`: amd64 or arm64.
  ImageStore(Tools& tools, std::filesystem::path folder, std::string arch)
      : tools_(tools), folder_(std::move(folder)), arch_(std::move(arch)) {}

  /// By talosctl, unless it is there. Killed at any moment it leaves nothing that is taken for whole, and the layers
  /// that had come are not fetched again. What came damaged is fetched anew: talosctl does not see it. Several threads
  /// at once for different images, and several processes for the same ones.
  Result<StoredImage> fetch(const std::string& image, const std::stop_token& stop) const;

  /// All that lies there, whole or not.
  std::int64_t bytes() const;

 private:
  Status bring(const std::string& image, const std::string& name, const std::stop_token& stop) const;
  ToolCall call_for(const std::string& image, const std::filesystem::path& workshop,
                    const std::filesystem::path& layers) const;

  Tools& tools_;
  std::filesystem::path folder_;
  std::string arch_;
};

}  // namespace tbx
