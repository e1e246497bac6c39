// Fetches all container images of a cluster once, onto one medium for all of its nodes.
#pragma once

#include <filesystem>
#include <stop_token>
#include <vector>

#include "engine/run/provider.h"
#include "providers/support/images/image_names.h"
#include "providers/support/images/image_store.h"

namespace tbx {

struct ImageSources {
  Tools& tools;
  std::filesystem::path talosctl;  ///< the talosctl of the cluster's Talos release, which knows that release's images
  std::filesystem::path store;     ///< a folder of tbx, where images stay for the next medium
  ImagesOfCharts images_of_charts;
};

/// Writes the medium `iso`, and returns its images, sorted by name. Errors: unreachable when a download stalls; those
/// of talosctl and helm; rejected when a file can't be written; cancelled. Downloaded data is kept after an error.
Result<std::vector<StoredImage>> fetch_images(const ImageSources& sources, const FetchImages& wish,
                                              const ApplyContext& context, const std::filesystem::path& iso,
                                              const std::stop_token& stop);

}  // namespace tbx
