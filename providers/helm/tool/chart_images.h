// Finds the container images of a chart, so that nodes can fetch them before the chart's pods start.
#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "providers/helm/tool/helm_command.h"

namespace tbx {

struct ChartImage {
  std::string name;
  bool is_everywhere = false;  ///< true if a DaemonSet uses the image, so every node runs it
  bool operator==(const ChartImage&) const = default;
};

/// Returns each image that the rendered objects name, once. The search covers containers, custom resources that an
/// operator turns into pods, arguments, environment variables and the texts of ConfigMaps.
std::vector<ChartImage> images_in(std::span<const nlohmann::json> objects);

/// Renders an addon's chart with its values for this Kubernetes release, and returns its images. Errors come from helm.
Result<std::vector<ChartImage>> images_of(const AddonSpec& addon, const std::string& kubernetes_version,
                                          const Helm& helm, const std::filesystem::path& credentials,
                                          const std::stop_token& stop);

}  // namespace tbx
