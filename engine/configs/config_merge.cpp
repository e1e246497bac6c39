#include "engine/configs/config_merge.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "specs/base/json_place.h"
#include "specs/talos/talos_fields.h"

namespace tbx {

namespace {

using nlohmann::json;

bool is_deletion(const json& value) { return value.is_object() && value.value("$patch", json()) == "delete"; }

/// What a patch replaces; all other lists it appends to.
bool is_replaced(std::string_view path) {
  return path == "cluster.network.podSubnets" || path == "cluster.network.serviceSubnets" ||
         path == "cluster.apiServer.auditPolicy" || path == "NetworkRuleConfig[].ingress" ||
         path == "NetworkRuleConfig[].portSelector.ports";
}

/// The key by which an item is merged into the one that is there; empty where items are only appended.
std::string_view merged_by(std::string_view path) {
  if (path == "machine.network.interfaces") {
    return "interface";
  }
  if (path == "machine.network.interfaces[].vlans") {
    return "vlanId";
  }
  if (path == "cluster.apiServer.admissionControl") {
    return "name";
  }
  return path == "ExtensionServiceConfig[].configFiles" ? "mountPath" : "";
}

json* item_to_merge(json& list, const json& item, std::string_view path) {
  std::string_view key = merged_by(path);
  if (!key.empty() && at(item, {key}).is_null()) {
    key = path == "machine.network.interfaces" ? "deviceSelector" : "";
  }
  if (key.empty()) {
    return nullptr;
  }
  const json wanted = at(item, {key});
  auto place = std::ranges::find_if(list, [&](const json& each) { return at(each, {key}) == wanted; });
  return wanted.is_null() || place == list.end() ? nullptr : &*place;
}

/// An argument of a program is taken as it is, empty too. Source: Talos 1.13, `Args.Merge` of v1alpha1;
/// before, an empty one changed nothing.
bool is_argument(const std::string& path) { return path.find(".extraArgs.") != std::string::npos; }

void merge(json& left, const json& right, const std::string& path);

void merge_list(json& left, const json& right, const std::string& path) {
  for (const json& item : right) {
    if (json* same = item_to_merge(left, item, path)) {
      merge(*same, item, path + "[]");
    } else {
      left.push_back(item);
    }
  }
}

void merge(json& left, const json& right, const std::string& path) {
  if (is_argument(path)) {
    left = right.is_null() ? left : right;
  } else if (is_replaced(path)) {
    left = right.empty() ? left : right;
  } else if (right.is_object()) {
    left = left.is_object() ? std::move(left) : json::object();
    for (const auto& [key, value] : right.items()) {
      merge(left[key], value, path.empty() ? key : path + '.' + key);
    }
  } else if (right.is_array()) {
    left = left.is_array() ? std::move(left) : json::array();
    merge_list(left, right, path);
  } else if (left.is_null()) {
    left = right;
  } else if (!is_as_if_absent(path, right) && right != "" && !(is_free_form(path) && right == 0)) {
    left = right;
  }
}

std::string first_path(const json& document) {
  std::string kind = document.contains("kind") ? document["kind"].get<std::string>() : "";
  return document.contains("name") && !kind.empty() ? kind + "[]" : kind;
}

/// Talos 1.11 to 1.14 takes the least size of a volume from each patch of its document, from one that names none too.
void forget_least_size(json& volume, const json& patch) {
  const json::json_pointer least_size("/provisioning/minSize");
  if (std::string_view(first_path(patch)).ends_with("VolumeConfig[]") && volume.contains(least_size) &&
      !patch.contains(least_size)) {
    volume["provisioning"].erase("minSize");
    if (volume["provisioning"].empty()) {
      volume.erase("provisioning");
    }
  }
}

/// Where `$patch: delete` stands: the keys that lead there, and of an item in a list the key and value that name it.
struct Deletion {
  std::vector<std::string> keys;
  json item;  ///< null for a mapping
};

/// Items are named by what tells them apart, whatever else is written with them.
json naming_part(const json& item) {
  constexpr std::array<std::string_view, 6> names{"name", "interface", "device", "path", "destination", "network"};
  for (std::string_view name : names) {
    if (json value = at(item, {name}); value.is_string()) {
      return {{std::string(name), value}};
    }
  }
  for (const auto& [key, value] : item.items()) {
    if (key != "$patch" && value.is_primitive()) {
      return {{key, value}};
    }
  }
  return json::object();
}

/// The value that the deletion takes away, with what holds it.
struct Target {
  json* holder = nullptr;
  json::iterator place;
};

Target find_target(json& document, const Deletion& deletion) {
  json* holder = &document;
  for (std::size_t i = 0; i + (deletion.item.is_null() ? 1 : 0) < deletion.keys.size(); ++i) {
    auto next = holder->is_object() ? holder->find(deletion.keys[i]) : holder->end();
    if (next == holder->end()) {
      return {};
    }
    holder = &*next;
  }
  if (deletion.item.is_null()) {
    auto place = holder->is_object() ? holder->find(deletion.keys.back()) : holder->end();
    return place == holder->end() || place->is_null() ? Target{} : Target{holder, place};
  }
  if (!holder->is_array()) {
    return {};
  }
  const std::string key = deletion.item.begin().key();
  const json& value = deletion.item.begin().value();
  auto place = std::find_if(holder->begin(), holder->end(), [&](const json& each) { return at(each, {key}) == value; });
  return place == holder->end() ? Target{} : Target{holder, place};
}

/// Carries out the deletions of a patch. `document`: null where the config has no such one.
class Deleting {
 public:
  explicit Deleting(json* document) : document_(document) {}

  /// What is left to merge. Of the patch itself, those deletions go that find nothing, with what only held them.
  json carry_out(json& patch) {
    json rest = patch;
    walk(patch, rest);
    return rest;
  }

 private:
  bool delete_here(const json& item) {
    Target target = document_ == nullptr ? Target{} : find_target(*document_, {keys_, item});
    if (target.holder != nullptr) {
      target.holder->erase(target.place);
    }
    return target.holder != nullptr;
  }

  void walk(json& patch, json& rest) {
    if (patch.is_object()) {
      walk_mapping(patch, rest);
    } else if (patch.is_array()) {
      walk_list(patch, rest);
    }
  }

  void walk_mapping(json& patch, json& rest) {
    std::vector<std::string> names;
    for (const auto& entry : patch.items()) {
      names.push_back(entry.key());
    }
    for (const std::string& name : names) {
      if (!patch[name].is_structured()) {
        continue;
      }
      keys_.push_back(name);
      if (is_deletion(patch[name])) {
        const bool is_done = delete_here({});
        rest.erase(name);
        if (is_done) {
          patch[name] = {{"$patch", "delete"}};
        } else {
          patch.erase(name);
        }
      } else if (!patch[name].empty()) {
        walk(patch[name], rest[name]);
        erase_if_empty(patch, name);
        erase_if_empty(rest, name);
      }
      keys_.pop_back();
    }
  }

  void walk_list(json& patch, json& rest) {
    json kept = json::array();
    rest = json::array();
    for (const json& item : patch) {
      if (!is_deletion(item)) {
        kept.push_back(item);
        rest.push_back(item);
        continue;
      }
      json named = naming_part(item);
      if (!named.empty() && delete_here(named)) {
        named["$patch"] = "delete";
        kept.push_back(std::move(named));
      }
    }
    patch = std::move(kept);
  }

  static void erase_if_empty(json& holder, const std::string& name) {
    if (holder[name].empty()) {
      holder.erase(name);
    }
  }

  json* document_;
  std::vector<std::string> keys_;
};

/// Kind and name; the first document has neither.
std::string document_name(const json& document) {
  return document.contains("kind") ? document["kind"].dump() + at(document, {"name"}).dump() : "";
}

bool says_only_its_name(const json& document) {
  return std::ranges::all_of(document.items(), [](const auto& entry) {
    return entry.key() == "apiVersion" || entry.key() == "kind" || entry.key() == "name";
  });
}

}  // namespace

void merge_config_patch(std::vector<json>& config, json& patch) {
  auto same = std::ranges::find(config, document_name(patch), document_name);
  if (is_deletion(patch) && same == config.end()) {
    patch = nullptr;
    return;
  }
  if (is_deletion(patch)) {
    config.erase(same);
    return;
  }
  const bool was_empty = says_only_its_name(patch);
  const json rest = Deleting(same == config.end() ? nullptr : &*same).carry_out(patch);
  if (!was_empty && says_only_its_name(patch)) {
    patch = nullptr;
  } else if (same != config.end()) {
    merge(*same, rest, first_path(rest));
    forget_least_size(*same, rest);
  } else if (was_empty || !says_only_its_name(rest)) {
    config.push_back(rest);
  }
}

}  // namespace tbx
