#include "providers/talos/tool/client_version.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "providers/talos/parse/parse_node.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

struct Minors {
  int oldest = 0;
  int newest = 0;
};

std::optional<Minors> minors_of(const std::vector<std::string>& versions) {
  std::optional<Minors> minors;
  for (const std::string& text : versions) {
    if (auto version = parse_version(text); version && version->major == 1) {
      int minor = static_cast<int>(version->minor);
      minors = minors ? Minors{std::min(minors->oldest, minor), std::max(minors->newest, minor)} : Minors{minor, minor};
    }
  }
  return minors;
}

tl::unexpected<Error> install_another(const ClientVersion& client, const std::string& why, const ReleaseRange& fits) {
  const int from = fits.oldest.minor;
  const int to = fits.newest.minor;
  std::string which = from == to ? fmt::format("v1.{}", from) : fmt::format("v1.{} or v1.{}", from, to);
  return failure(
      ErrorKind::rejected,
      fmt::format("talosctl {} {}: install talosctl {} with `tbx tools --install`, or set TBX_TALOSCTL to its path",
                  client.text, why, which));
}

}  // namespace

Result<ClientVersion> client_version(Talosctl& talosctl, std::stop_token stop) {
  auto printed = talosctl.ask(Talosctl::offline({"version", "--client", "--short"}), std::move(stop));
  if (!printed) {
    return tl::unexpected(printed.error().error);
  }
  auto text = parse_client_version(*printed);
  auto version = text ? parse_version(*text) : std::nullopt;
  if (!version) {
    return failure(ErrorKind::malformed_answer, "talosctl version printed no version");
  }
  return ClientVersion{*text, static_cast<int>(version->minor)};
}

std::optional<ReleaseRange> fitting_talosctl(const std::vector<std::string>& talos_versions) {
  const auto minors = minors_of(talos_versions);
  if (!minors) {
    return std::nullopt;
  }
  const MinorRelease newest{1, minors->newest};
  return ReleaseRange{newest, {1, std::max(minors->newest, minors->oldest + 1)}, newest};
}

Status must_fit(const ClientVersion& client, const std::vector<std::string>& talos_versions) {
  const auto minors = minors_of(talos_versions);
  const auto fits = fitting_talosctl(talos_versions);
  if (!minors || !fits) {
    return {};
  }
  if (client.minor < minors->newest) {
    return install_another(client, fmt::format("is older than the cluster's Talos v1.{}", minors->newest), *fits);
  }
  if (client.minor > minors->oldest + 1) {
    return install_another(
        client, fmt::format("is more than one minor release newer than the cluster's Talos v1.{}", minors->oldest),
        *fits);
  }
  return {};
}

Status must_reach(const ClientVersion& client, const std::string& talos_version) {
  auto version = parse_version(talos_version);
  if (!version || client.minor >= static_cast<int>(version->minor)) {
    return {};
  }
  return failure(ErrorKind::rejected, fmt::format("talosctl {} can't manage Talos {}: install talosctl v1.{} with `tbx "
                                                  "tools --install`, or set TBX_TALOSCTL to its path, and apply again",
                                                  client.text, talos_version, version->minor));
}

std::string stops_half_way(const ClientVersion& client, const Plan& plan) {
  for (const Action& action : plan.actions) {
    const auto* upgrade = std::get_if<UpgradeTalos>(&action.op);
    if (upgrade != nullptr && !must_reach(client, upgrade->version)) {
      return fmt::format(
          "talosctl {} can't manage Talos {}, so apply will stop before it upgrades {}. When it has stopped, install "
          "talosctl v1.{} with `tbx tools --install`, and run apply again.",
          client.text, upgrade->version, upgrade->target, parse_version(upgrade->version)->minor);
    }
  }
  return "";
}

}  // namespace tbx
