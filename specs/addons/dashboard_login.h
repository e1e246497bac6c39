// User and password of a dashboard.
#pragma once

#include <optional>
#include <string>

#include "specs/cluster_spec.h"

namespace tbx {

struct DashboardLogin {
  std::string user;      ///< from the addon's values; may be empty
  std::string password;  ///< from the addon's values; may be empty
  /// The Secret in the cluster that has the present login.
  std::string secret_namespace;
  std::string secret;
  std::string user_key;
  std::string password_key;
  bool operator==(const DashboardLogin&) const = default;
};

/// Empty if the dashboard has no login, and for the user's own services. Pre: the spec contains its secrets.
std::optional<DashboardLogin> login_of(const ClusterSpec& spec, const RouteSpec& route);

}  // namespace tbx
