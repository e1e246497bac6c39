// Which container images a cluster runs.
#pragma once

#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "providers/support/tools/tools.h"
#include "specs/base/error.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Returns the images that the cluster file's charts name, for this release of Kubernetes.
using ImagesOfCharts = std::function<Result<std::vector<std::string>>(
    const ClusterSpec& spec, const std::string& kubernetes_version, const std::stop_token& stop)>;

/// Returns the images of Kubernetes and etcd, as this talosctl lists them. `kubernetes_version` has the leading v.
Result<std::vector<std::string>> images_of_kubernetes(Tools& tools, const std::filesystem::path& talosctl,
                                                      const ClusterSpec& spec, const std::string& kubernetes_version,
                                                      const std::stop_token& stop);

/// Removes the images that run only on control planes.
std::vector<std::string> that_may_move(std::vector<std::string> images);

}  // namespace tbx
