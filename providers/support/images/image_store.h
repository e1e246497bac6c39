// Stores container images on this machine, each in its own folder, in the layout of Talos' image cache.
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
  std::string digest;      ///< the manifest's digest, as the registry gives it: "sha256:" and 64 digits
  std::int64_t bytes = 0;  ///< the downloaded size
  std::filesystem::path folder = {};
  bool operator==(const StoredImage&) const = default;
};

class ImageStore {
 public:
  /// `arch` is amd64 or arm64.
  ImageStore(Tools& tools, std::filesystem::path folder, std::string arch)
      : tools_(tools), folder_(std::move(folder)), arch_(std::move(arch)) {}

  /// Fetches the image with talosctl, unless it is already stored. A killed process leaves nothing that looks complete,
  /// and finished layers are not fetched again. Damaged layers, which talosctl does not notice, are fetched anew.
  /// Several threads may fetch different images at once, and several processes may fetch the same image.
  Result<StoredImage> fetch(const std::string& image, const std::stop_token& stop) const;

  /// Returns the size of everything in the store, including unfinished downloads.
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
