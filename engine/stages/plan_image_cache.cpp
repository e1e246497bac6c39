// Plans the image cache, an ISO of container images in the drives of new nodes: names it, switches it on, and ejects
// it.
#include <algorithm>

#include <fmt/format.h>

#include "engine/configs/machine_config.h"
#include "engine/facts/ownership.h"
#include "engine/stages/plan_images.h"
#include "specs/base/sha256.h"
#include "specs/secrets/mask.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

constexpr std::size_t digits_of_hash = 8;

std::string kubernetes_of(const ClusterSpec& wanted, const Foundation& base) {
  return wanted.kubernetes_version.empty() ? default_kubernetes_version(base.talos_version) : wanted.kubernetes_version;
}

std::string beginning_of_name(const ClusterSpec& wanted) { return fmt::format("images-{}-", wanted.name); }

/// Derives the ISO's name from everything that decides which images are needed. Secrets don't, so they are masked.
std::string name_for_this_file(const Planning& planning, const Foundation& base) {
  const ClusterSpec& wanted = planning.wanted;
  std::string wishes = fmt::format("{} {} {}", base.talos_version, kubernetes_of(wanted, base), arch_of(planning));
  for (const AddonSpec& addon : wanted.addons) {
    wishes += fmt::format("\n{} {} {} {} {}", addon.name, addon.repo, addon.chart, addon.version,
                          mask_secrets(addon.values, nullptr));
  }
  return beginning_of_name(wanted) + sha256_hex(wishes).substr(0, digits_of_hash);
}

/// Whether the node's running config switches the image cache on.
bool has_cache_on(const NodePlan& node) {
  return node.talos != nullptr && node.talos->config.contains(image_cache_switch);
}

/// Talos 1.12 and 1.13.0 to 1.13.5 keep the medium mounted when the cache is switched off, and hang at the next
/// shutdown. Source: siderolabs/talos, "fix: handle image cache being disabled", in v1.13.6 and v1.14.0.
bool lets_go_of_medium(std::string_view talos_version) {
  const auto version = parse_version(talos_version);
  return version && *version >= Version{1, 13, 6, ""};
}

}  // namespace

std::string image_cache_at_hand(const Planning& planning, const Foundation& base) {
  const std::string beginning = beginning_of_name(planning.wanted);
  const auto is_its = [&](const std::string& image) {
    return image.starts_with(beginning) && image.size() == beginning.size() + digits_of_hash;
  };
  const std::vector<std::string>& images = planning.found.host.images;
  const auto any = std::ranges::find_if(images, is_its);
  if (any == images.end()) {
    return {};
  }
  const std::string best = name_for_this_file(planning, base);
  return std::ranges::binary_search(images, best) ? best : *any;
}

Step fetch_images(const Planning& planning, const Foundation& base) {
  const std::string name = name_for_this_file(planning, base);
  if (std::ranges::binary_search(planning.found.host.images, name)) {
    return {};
  }
  return planning.builder.add(
      {FetchImages{planning.wanted.name, name, arch_of(planning), kubernetes_of(planning.wanted, base)},
       "the container images of this cluster have not been downloaded yet",
       Impact::none,
       {{"images", Existence::absent, Existence::present}}});
}

void turn_image_cache_on(const NodePlan& node, std::map<std::string, std::string>& config) {
  // A running node keeps its setting until everything is ready.
  const bool is_new = node.boot == Boot::blank || node.talos == nullptr || node.talos->config.empty();
  if (node.has_image_cache && (is_new || has_cache_on(node))) {
    config.emplace(image_cache_switch, is_new ? "true" : node.talos->config.at(image_cache_switch));
  }
}

bool waits_for_image_cache(const NodePlan& node, const std::map<std::string, std::string>& wanted) {
  return has_cache_on(node) && !node.has_image_cache && !wanted.contains(image_cache_switch);
}

void release_image_caches(const Planning& planning, const Foundation& base, const Nodes& nodes,
                          const AddonSteps& addons) {
  if (!planning.kubernetes_known() || !planning.talos_known()) {
    return;
  }
  for (const NodePlan& node : nodes) {
    if (!node.has_image_cache || node.boot == Boot::never) {
      continue;
    }
    const std::string& name = node.spec->name;
    const bool is_on = node.boot == Boot::blank || has_cache_on(node);
    if (is_on && !lets_go_of_medium(node.boot == Boot::blank ? base.talos_version : node.talos->version)) {
      continue;  // the node needs its medium until its Talos is upgraded
    }
    Step stopped;
    if (is_on) {
      const Step pulled = node.spec->schedulable
                              ? planning.builder.add({PullImages{name, true},
                                                      "the node needs its own copy of the images, so that pods can "
                                                      "still start after the ISO is ejected"},
                                                     {node.talos_ready})
                              : Step{};
      stopped = planning.builder.add(
          {StopImageCache{name}, "the node has copied the container images, and no longer needs the ISO",
           Impact::in_place},
          {node.configured, node.talos_ready, node.ready, pulled});
    }
    const Step ejected = planning.builder.add({EjectImages{name, node.boot == Boot::blank ? "" : node.machine->id},
                                               "the node has copied the container images, and no longer needs the ISO"},
                                              {stopped, node.ready});
    for (const auto& [addon, ready] : addons.ready) {
      planning.builder.order(ready, stopped.exists() ? stopped : ejected);
    }
  }
}

}  // namespace tbx
