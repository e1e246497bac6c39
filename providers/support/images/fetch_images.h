// All container images of a cluster, fetched once, on one medium for all of its nodes.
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
  std::filesystem::path talosctl;  ///< of the cluster's Talos, which knows that release's images
  std::filesystem::path store;     ///< a folder of tbx' own, where images stay for the next medium
  ImagesOfCharts images_of_charts;
};

/// Writes the medium `iso`. Returns what is on it, by name. Errors: unreachable when nothing comes any more; what
/// talosctl and helm say; rejected when a file can't be written; cancelled. What has come is kept.
Result<std::vector<StoredImage>> fetch_images(const ImageSources& sources, const FetchImages& wish,
                                              const ApplyContext& context, const std::filesystem::path& iso,
                                              const std::stop_token& stop);

}  // namespace tbx
