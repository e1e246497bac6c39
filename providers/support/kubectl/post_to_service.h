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

/// By POST, through the Kubernetes API: so it needs no route, and no other login than that of the kubeconfig. The
/// request has no Content-Type. `credentials`: the folder `_out/<cluster>`. Errors: unreachable without a kubeconfig
/// there; else those of kubectl.
Status post_to_service(Tools& tools, const std::filesystem::path& credentials, const ServicePath& to, std::string body,
                       std::stop_token stop = {});

}  // namespace tbx
