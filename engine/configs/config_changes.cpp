#include "engine/configs/config_changes.h"

#include <algorithm>

#include "engine/configs/generated_config.h"
#include "engine/configs/machine_config.h"
#include "specs/base/json_text.h"
#include "specs/secrets/unknown_secret.h"
#include "specs/talos/talos_fields.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

/// Without the stand-ins, which say nothing about a cluster.
FlatConfig defaults_of(Role role) {
  FlatConfig defaults = flatten_config(generated_config(role));
  std::erase_if(defaults, [](const auto& leaf) { return leaf.second == json_text(generated_for_each_cluster); });
  return defaults;
}

const std::string* value_at(const FlatConfig& config, const std::string& path) {
  auto place = config.find(path);
  return place == config.end() ? nullptr : &place->second;
}

bool mean_the_same(const std::string& path, const std::string& left, const std::string& right) {
  if (left == right) {
    return true;
  }
  // Here null says that the leaf is absent. In a patch it would be the empty value of a label.
  const auto as_written = [&](const std::string& text) {
    return text == json_null() ? nlohmann::json() : as_talos_writes(path, nlohmann::json::parse(text));
  };
  const nlohmann::json one = as_written(left);
  const nlohmann::json other = as_written(right);
  return is_same_as_known(one, other) || (is_as_if_absent(path, one) && is_as_if_absent(path, other));
}

/// A leaf of both, each with what it says, or with the default where that is what it means.
struct Leaf {
  const std::string* running;
  const std::string* wanted;
  const std::string* by_default;

  const std::string& of(const std::string* said) const {
    static const std::string absent = json_null();
    return said != nullptr ? *said : (by_default != nullptr ? *by_default : absent);
  }
};

bool differs(const std::string& path, const Leaf& leaf) {
  // Later patch releases of talosctl generate more by themselves: no running node is restarted for that.
  bool is_default_to_come = leaf.wanted == nullptr && *leaf.running == json_null() && needs_reboot(path);
  return !is_default_to_come && !mean_the_same(path, leaf.of(leaf.running), leaf.of(leaf.wanted));
}

/// `path` is the key of a setting in Talos' machine config.
ChangeKind kind_of_setting(std::string_view path) {
  if (path == "cluster.network.podSubnets" || path == "cluster.network.serviceSubnets") {
    return ChangeKind::cluster_subnet;
  }
  return path.ends_with(".bootTimeout") ? ChangeKind::boot_timeout : ChangeKind::other;
}

/// Defaults are only named where something was deleted, or is to be.
Change change_of(const std::string& path, const Leaf& leaf) {
  auto shown = [&](const std::string* said, const std::string* other) {
    bool names_default = said == nullptr && other != nullptr && *other == json_null();
    return said == nullptr && !names_default ? Unset{} : value_of_json(leaf.of(said));
  };
  return {path, shown(leaf.running, leaf.wanted), shown(leaf.wanted, leaf.running), kind_of_setting(path)};
}

}  // namespace

std::vector<Change> config_changes(Role role, const FlatConfig& running, const FlatConfig& wanted) {
  static const FlatConfig of_control_planes = defaults_of(Role::control_plane);
  static const FlatConfig of_workers = defaults_of(Role::worker);
  const FlatConfig& defaults = role == Role::control_plane ? of_control_planes : of_workers;
  std::vector<Change> changes;
  auto compare = [&](const std::string& path, const std::string* now, const std::string* then) {
    const Leaf leaf{now, then, value_at(defaults, path)};
    if (differs(path, leaf)) {
      changes.push_back(change_of(path, leaf));
    }
  };
  for (const auto& [path, value] : wanted) {
    compare(path, value_at(running, path), &value);
  }
  for (const auto& [path, value] : running) {
    if (!wanted.contains(path)) {
      compare(path, &value, nullptr);
    }
  }
  std::ranges::sort(changes, {}, &Change::field);
  return changes;
}

const Change* change_for_newer_talos(const std::vector<Change>& changes, std::string_view talos_version) {
  const auto running = parse_version(talos_version);
  const auto place = std::ranges::find_if(changes, [&](const Change& change) {
    return running && !is_unset(change.to) && first_talos_with(change.field) > running->minor;
  });
  return place == changes.end() ? nullptr : &*place;
}

}  // namespace tbx
