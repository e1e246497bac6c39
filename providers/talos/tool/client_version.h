// Which talosctl this is, and which Talos it may speak to.
#pragma once

#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "engine/plan/plan.h"
#include "providers/support/tools/release_range.h"
#include "providers/talos/tool/talosctl.h"
#include "specs/base/error.h"

namespace tbx {

struct ClientVersion {
  std::string text;  ///< "v1.12.6"
  int minor = 0;
};

/// By one call that speaks to no machine.
Result<ClientVersion> client_version(Talosctl& talosctl, std::stop_token stop = {});

/// Which talosctl may be used with machines of these releases (with the leading v; unreadable ones are passed over). It
/// has to know all that they say, so it is not older by a minor release, and newer by one at most: beyond, Talos
/// promises nothing. Source: Talos docs, "Upgrading Talos Linux", and the change of the upgrade API between 1.12
/// and 1.13. Empty: any.
std::optional<ReleaseRange> fitting_talosctl(const std::vector<std::string>& talos_versions);

/// Whether this one is among them. Error: rejected, saying which to install.
Status must_fit(const ClientVersion& client, const std::vector<std::string>& talos_versions);

/// Whether it can go on with a node that has been upgraded to `talos_version`.
Status must_reach(const ClientVersion& client, const std::string& talos_version);

/// At which upgrade of the plan this talosctl has to be changed for a newer one; empty: at none.
std::string stops_half_way(const ClientVersion& client, const Plan& plan);

}  // namespace tbx
