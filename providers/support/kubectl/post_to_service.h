// Sends something to a service of the cluster.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>

#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

struct ServicePath {
  std::string namespace_name;
  std::string service;
  int port = 80;
  std::string path;  ///< "/api/v1/write"
};

/// Sends a POST through the Kubernetes API, so the service needs no route, and the kubeconfig is the only login. The
/// request has no Content-Type. `credentials` is the folder `_out/<cluster>`. Errors: unreachable if that folder has no
/// kubeconfig; else those of kubectl.
Status post_to_service(Tools& tools, const std::filesystem::path& credentials, const ServicePath& to, std::string body,
                       std::stop_token stop = {});

}  // namespace tbx
