#include "engine/configs/machine_config.h"

#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "engine/configs/config_patches.h"
#include "engine/configs/config_paths.h"
#include "engine/configs/generated_config.h"
#include "engine/facts/pod_network.h"
#include "specs/addons/catalogue.h"
#include "specs/base/json_text.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

using Config = std::map<std::string, std::string>;

}  // namespace

ConfigFacts config_facts(const ClusterSpec& wanted, const Observed& found, const NodeNetwork& network) {
  if (has_network_of_talos(wanted, found)) return {network};
  const auto wanted_one = std::ranges::find_if(wanted.addons, &AddonSpec::is_cni);
  if (wanted_one != wanted.addons.end()) {
    return {network, true, leaves_services_to_kube_proxy(wanted_one->name, wanted_one->chart, wanted_one->values)};
  }
  auto is_network = [](const Release& release) { return release.ours && is_cni_chart(release.chart); };
  const auto found_one = std::ranges::find_if(found.helm.releases, is_network);
  if (found_one == found.helm.releases.end()) return {network};
  return {network, true, leaves_services_to_kube_proxy(found_one->name, found_one->chart, found_one->values)};
}

std::string installer_image(const ClusterSpec& wanted, const std::string& version) {
  bool only_factory = parse_version(version)->minor >= 14;
  if (wanted.schematic.empty() && !only_factory) {
    return fmt::format("ghcr.io/siderolabs/installer:{}", version);
  }
  return fmt::format("factory.talos.dev/metal-installer/{}:{}",
                     wanted.schematic.empty() ? stock_schematic : wanted.schematic, version);
}

Config wanted_config(const ClusterSpec& wanted, const NodeSpec& node, const ConfigFacts& facts) {
  static const Config generated_for_control_planes = flatten_config(generated_config(Role::control_plane));
  static const Config generated_for_workers = flatten_config(generated_config(Role::worker));
  const PatchedConfig patched = patched_config(wanted, node, facts, "v1.12");
  std::set<std::string> spelled_out;
  for (const ConfigPatch& patch : patched.patches) {
    for (const auto& [path, value] : flatten_config(patch)) {
      spelled_out.insert(path);
    }
  }
  Config config =
      config_overlay(node.role == Role::control_plane ? generated_for_control_planes : generated_for_workers,
                     flatten_config(patched.documents), spelled_out);
  if (!wanted.schematic.empty()) {
    const std::string& version = facts.talos_version.empty() ? wanted.talos_version : facts.talos_version;
    config.emplace("machine.install.image", json_text(installer_image(wanted, version)));
  }
  return config;
}

bool needs_reboot(std::string_view path) {
  auto holds = [&](std::string_view part) {
    std::string_view rest = path.substr(std::min(part.size(), path.size()));
    return path.starts_with(part) && (rest.empty() || rest.front() == '.' || rest.front() == '[');
  };
  // Taken at once, but etcd is only started with them.
  if (holds("cluster.etcd.extraArgs") || holds("cluster.etcd.image")) {
    return true;
  }
  constexpr std::array<std::string_view, 23> immediate = {"machine.ca",
                                                          "machine.acceptedCAs",
                                                          "machine.time",
                                                          "machine.certSANs",
                                                          "machine.install",
                                                          "machine.network",
                                                          "machine.sysfs",
                                                          "machine.sysctls",
                                                          "machine.logging",
                                                          "machine.controlPlane",
                                                          "machine.kubelet",
                                                          "machine.kernel",
                                                          "machine.registries",
                                                          "machine.pods",
                                                          "machine.seccompProfiles",
                                                          "machine.nodeAnnotations",
                                                          "machine.nodeLabels",
                                                          "machine.nodeTaints",
                                                          "machine.features.kubernetesTalosAPIAccess",
                                                          "machine.features.kubePrism",
                                                          "machine.features.hostDNS",
                                                          "machine.features.imageCache",
                                                          "machine.features.nodeAddressSortAlgorithm"};
  return path.starts_with("machine.") && std::ranges::none_of(immediate, holds);
}

}  // namespace tbx
