// Helm releases: installed in their order, changed, repaired, waited for, and taken away backwards.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "engine/facts/value_changes.h"
#include "engine/stages/planning.h"
#include "specs/addons/catalogue.h"
#include "specs/addons/chart_reference.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

/// Whether each cluster has this namespace from the beginning, with fitting labels.
bool is_as_it_has_to_be(const std::string& name, bool privileged) {
  return name == "kube-system" || (name == "default" && !privileged);
}

/// Namespaces come before their releases, with the Pod Security labels that those need.
class Namespaces {
 public:
  Namespaces(const Planning& planning, Step api) : planning_(planning), api_(api) {
    for (const AddonSpec& addon : planning.wanted.addons) {
      privileged_[addon.namespace_name] = privileged_[addon.namespace_name] || addon.namespace_privileged;
    }
  }

  Step step_for(const std::string& name) {
    if (auto place = steps_.find(name); place != steps_.end() || is_as_it_has_to_be(name, privileged_[name])) {
      return place == steps_.end() ? Step{} : place->second;
    }
    return steps_[name] = plan(name);
  }

 private:
  Step plan(const std::string& name) {
    const auto& existing = planning_.found.kubernetes.namespaces;
    auto place = std::ranges::find(existing, name, &NamespaceState::name);
    bool is_there = place != existing.end();
    bool privileged = privileged_[name];
    if (is_there && (place->privileged || !privileged)) {
      return {};
    }
    return planning_.builder.add({ApplyNamespace{name, privileged},
                                  is_there ? fmt::format("namespace {} does not allow privileged pods", name)
                                           : fmt::format("namespace {} does not exist", name),
                                  Impact::none,
                                  {{"namespace", is_there ? Value("restricted") : Value(Existence::absent),
                                    privileged ? Value("privileged") : Value(Existence::present)}}},
                                 {api_});
  }

  const Planning& planning_;
  Step api_;
  std::map<std::string, bool> privileged_;
  std::map<std::string, Step> steps_;
};

std::string release_text(const AddonSpec& addon) {
  return addon.version.empty() ? addon.name : fmt::format("{} {}", addon.name, addon.version);
}

Change as_change(const LiveDrift& drift) {
  if (drift.missing != LiveDrift::Missing::nothing) return {drift.field, Existence::absent, Existence::present};
  return {drift.field, value_of_json(drift.live), value_of_json(drift.wanted)};
}

std::vector<Change> release_changes(const AddonSpec& addon, const Release& release) {
  std::vector<Change> changes;
  if (!addon.version.empty() && !is_same_chart_version(release.version, addon.version)) {
    changes.push_back({"version", release.version, addon.version, ChangeKind::chart_version});
  }
  const std::string chart = chart_name(addon);
  if (!release.chart.empty() && !chart.empty() && release.chart != chart) {
    changes.push_back({"chart", release.chart, chart});
  }
  if (release.status == "failed") {
    changes.push_back({"status", release.status, "deployed"});
  }
  // New defaults of tbx come with the next upgrade that has another reason.
  const bool is_as_before = changes.empty() && release.live_drift.empty() && !addon.earlier_values.empty() &&
                            value_changes(release.values, addon.earlier_values).empty();
  const std::string& values = is_as_before ? addon.earlier_values : addon.values;
  for (Change& change : value_changes(release.values, values)) {
    changes.push_back(
        {"values." + change.field, std::move(change.from), std::move(change.to), ChangeKind::chart_value});
  }
  std::ranges::transform(release.live_drift, std::back_inserter(changes), as_change);
  return changes;
}

std::string upgrade_reason(const AddonSpec& addon, const std::vector<Change>& changes) {
  if (changes.size() == 1) {
    return fmt::format("release {} has {} {} instead of {}", addon.name, changes.front().field,
                       json_of(changes.front().from), json_of(changes.front().to));
  }
  return fmt::format("release {} differs in {} fields", addon.name, changes.size());
}

bool lacks_definition(const Release& release) {
  return std::ranges::count(release.live_drift, LiveDrift::Missing::definition, &LiveDrift::missing) > 0;
}

Step install(const Planning& planning, const ApiAccess& access, const AddonSpec& addon, Step name_space) {
  return planning.builder.add({InstallRelease{addon.name, addon.version},
                               fmt::format("release {} does not exist", addon.name),
                               Impact::none,
                               {{"release", Existence::absent, release_text(addon)}}},
                              {access.api, name_space});
}

/// Repairs and changes an existing release; none when it is as wanted.
Step change(const Planning& planning, const ApiAccess& access, const AddonSpec& addon, const Release& release,
            Step name_space) {
  std::vector<Change> changes = release_changes(addon, release);
  Step unlocked;
  if (release.status.starts_with("pending-") || release.status == "uninstalling") {
    unlocked = planning.builder.add(
        {UnlockRelease{addon.name, release.status},
         fmt::format("release {} is stuck in status {}: helm was interrupted", addon.name, release.status),
         Impact::in_place,
         {{"status", release.status, "deployed"}}},
        {access.api});
    // Without its lock, a first install that was interrupted counts as absent, so the release is installed again.
    if (release.status == "pending-install" || release.status == "uninstalling") {
      return planning.builder.add({InstallRelease{addon.name, addon.version},
                                   fmt::format("release {} was never completely installed", addon.name)},
                                  {unlocked, name_space});
    }
  }
  if (changes.empty()) {
    return unlocked;
  }
  bool moves = changes.front().kind == ChangeKind::chart_version || lacks_definition(release);
  Step definitions;
  if (moves && addon.owns_custom_resource_definitions) {
    definitions = planning.builder.add(
        {ApplyCustomResourceDefinitions{addon.name, addon.version},
         fmt::format("Helm does not upgrade the custom resource definitions of {}, so tbx does", addon.name),
         Impact::in_place},
        {unlocked});
  }
  std::string reason = upgrade_reason(addon, changes);
  return planning.builder.add(
      {UpgradeRelease{addon.name, addon.version}, std::move(reason), Impact::in_place, std::move(changes)},
      {unlocked, definitions, name_space, access.api});
}

/// The step after which some node accepts pods, preferably a worker, since workers are Ready first. None: a node
/// already does.
Step first_ready(const Nodes& nodes) {
  Step first;
  for (const NodePlan& node : nodes) {
    const bool takes_pods = node.spec->schedulable && !node.drained.exists();
    if (takes_pods && !node.ready.exists() && node.kubernetes != nullptr && node.kubernetes->ready) {
      return {};
    }
    if (takes_pods && node.ready.exists() && (!first.exists() || node.spec->role == Role::worker)) {
      first = node.ready;
    }
  }
  return first;
}

/// A chart is installed after the addons that the user named as `after`, and once some node accepts its pods.
void order_installation(const Planning& planning, const AddonSteps& addons, const Nodes& nodes,
                        const AddonSpec& addon) {
  const Step installed = step_of(addons.installed, addon.name);
  for (const AddonSpec& other : planning.wanted.addons) {
    if (std::ranges::count(addon.after, other.name) > 0 && is_installed_after(addon, other)) {
      planning.builder.order(step_of(addons.ready, other.name), installed);
    }
  }
  if (!addon.is_cni && needs_nodes_to_install(addon)) {
    planning.builder.order(first_ready(nodes), installed);
  }
}

void await_ready(const Planning& planning, AddonSteps& addons, const Nodes& nodes, const AddonSpec& addon) {
  const Release* release = release_named(planning.found.helm, addon.name);
  Step installed = step_of(addons.installed, addon.name);
  bool is_open = release != nullptr && release->ready == Presence::present;
  if (is_open && !installed.exists()) {
    return;
  }
  std::string reason =
      installed.exists() ? fmt::format("{} starts", addon.name) : fmt::format("{} is not ready", addon.name);
  if (!installed.exists() && release != nullptr && !release->not_ready.empty()) {
    reason = release->not_ready.front();
  }
  Step ready = planning.builder.add({AwaitRelease{addon.name}, std::move(reason)}, {installed});
  addons.ready[addon.name] = ready;
  for (const NodePlan& node : nodes) {
    planning.builder.order(node.ready, ready);
  }
}

/// Pulls images while etcd and the API start, because nothing else uses the network then.
void pull_images_early(const Planning& planning, const AddonSteps& addons, const Nodes& nodes) {
  const auto is_to_come = [&](const AddonSpec& addon) {
    const Step installed = step_of(addons.installed, addon.name);
    return release_named(planning.found.helm, addon.name) == nullptr && !planning.builder.waits_for_refused(installed);
  };
  if (std::ranges::none_of(planning.wanted.addons, is_to_come)) {
    return;
  }
  for (const NodePlan& node : nodes) {
    // A node with an image cache in its drive pulls all images later, see release_image_caches().
    const bool gets_all = node.has_image_cache && node.spec->schedulable;
    if (node.boot == Boot::blank && node.talos_ready.exists() && !gets_all) {
      planning.builder.add(
          {PullImages{node.spec->name}, "the addon's pods need the images as soon as the Kubernetes API answers"},
          {node.talos_ready});
    }
  }
}

/// Uninstalls in reverse order: a release is removed after the releases that were installed on top of it.
std::map<std::string, Step> uninstall_unwanted(const Planning& planning) {
  std::map<std::string, Step> removed;
  for (const Release& release : planning.found.helm.releases) {
    if (release.ours && wanted_addon(planning.wanted, release.name) == nullptr) {
      removed[release.name] =
          planning.builder.add({UninstallRelease{release.name, release.namespace_name},
                                fmt::format("release {} is not in the file", release.name),
                                Impact::disruptive,
                                {{"release", release.chart + " " + release.version, Existence::absent}}});
    }
  }
  for (const auto& [name, step] : removed) {
    const CatalogueEntry* entry = find_in_catalogue(name);
    for (const std::string& below : entry == nullptr ? std::vector<std::string>{} : entry->addon.after) {
      if (auto place = removed.find(below); place != removed.end()) {
        planning.builder.order(step, place->second);
      }
    }
  }
  return removed;
}

bool lies_elsewhere(const AddonSpec& addon, const Release* release) {
  return release != nullptr && release->ours && release->namespace_name != addon.namespace_name;
}

/// Steps that depend on this release are not started either.
Step refuse_to_move(const Planning& planning, const AddonSpec& addon, const Release& release) {
  return planning.builder.refuse(
      UpgradeRelease{addon.name},
      {"no-change-yet", fmt::format("release {} is in namespace {}, and the file asks for {}. Helm can't move a "
                                    "release: take the addon out of the file, apply, put it back, and apply again",
                                    addon.name, release.namespace_name, addon.namespace_name)});
}

}  // namespace

AddonSteps plan_addon_releases(const Planning& planning, const ApiAccess& access) {
  // Namespaces and the address pool are facts of Kubernetes: without them, tbx can't tell what an addon lacks.
  bool is_known = planning.found.helm.presence != Presence::unknown && planning.kubernetes_known();
  if (!is_known || (planning.found.helm.presence == Presence::absent && !access.api.exists())) {
    return {};
  }
  AddonSteps addons;
  Namespaces namespaces(planning, access.api);
  for (const AddonSpec& addon : planning.wanted.addons) {
    const Release* release = release_named(planning.found.helm, addon.name);
    if (lies_elsewhere(addon, release)) {
      addons.installed[addon.name] = refuse_to_move(planning, addon, *release);
      continue;
    }
    Step name_space = namespaces.step_for(addon.namespace_name);
    addons.installed[addon.name] = release == nullptr ? install(planning, access, addon, name_space)
                                                      : change(planning, access, addon, *release, name_space);
  }
  addons.uninstalled = uninstall_unwanted(planning);
  return addons;
}

void plan_addon_readiness(const Planning& planning, const Nodes& nodes, AddonSteps& addons) {
  if (addons.installed.empty()) {
    return;
  }
  pull_images_early(planning, addons, nodes);
  for (const AddonSpec& addon : planning.wanted.addons) {
    await_ready(planning, addons, nodes, addon);
  }
  for (const AddonSpec& addon : planning.wanted.addons) {
    order_installation(planning, addons, nodes, addon);
  }
}

}  // namespace tbx
