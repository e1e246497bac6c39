#include "engine/adopt/own_settings.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <iterator>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/configs/config_merge.h"
#include "specs/base/json_place.h"
#include "specs/names.h"
#include "specs/secrets/mask.h"

namespace tbx {

namespace {

using nlohmann::json;

/// A setting is three keys deep: `machine.network.nameservers` is one, and so is all of `machine.registries.mirrors`.
constexpr int keys_of_a_setting = 3;

/// These keys hold free text, such as whole files and manifests, in which masking can't recognize a secret.
constexpr std::array<std::string_view, 8> keys_of_free_text = {
    "content", "contents", "configFiles", "env", "environment", "extraManifestHeaders", "inlineManifests", "pods"};

bool may_hold_a_secret(const json& value) {
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    return text == fingerprint("", nullptr) || text.find('\n') != std::string::npos;
  }
  const auto has_key = [&](std::string_view key) { return value.contains(key); };
  return value.is_structured() &&
         (std::ranges::any_of(keys_of_free_text, has_key) || std::ranges::any_of(value, may_hold_a_secret));
}

/// The patch that turns `before` into `after`. Returns null if they are equal, or if no patch can do that.
json patch_between(const json& before, const json& after) {
  if (before == after) return {};
  if (after.is_null()) return {{"$patch", "delete"}};
  if (before.is_array() && after.is_array()) {  // a patch can only append to a list
    const auto [rest_before, rest_after] = std::mismatch(before.begin(), before.end(), after.begin(), after.end());
    return rest_before == before.end() ? json(json::array_t(rest_after, after.end())) : json();
  }
  if (!before.is_object() || !after.is_object()) return after;
  json both = before;
  both.update(after);
  json patch;
  for (const auto& [key, ignored] : both.items()) {
    json below = patch_between(at(before, {key}), at(after, {key}));
    if (!below.is_null()) patch[key] = std::move(below);
  }
  return patch;
}

/// Splits `patch` into one patch for each setting.
std::vector<json> split_into_settings(const json& patch, int keys) {
  if (keys == 0 || !patch.is_object() || patch.contains("$patch")) return {patch};
  std::vector<json> settings;
  for (const auto& [key, below] : patch.items()) {
    for (json& part : split_into_settings(below, keys - 1)) settings.push_back(json::object({{key, std::move(part)}}));
  }
  return settings;
}

std::vector<json> shared_by(Role role, const FoundCluster& cluster, const std::set<std::string>& paths) {
  const FoundNode* first = first_node_of(cluster, role);
  if (first == nullptr) return {};
  const auto is_shared_and_needed = [&](const json& setting) {
    const auto lacks_it = [&](const FoundNode& node) {
      return node.role == role && std::ranges::count(node.own_settings, setting) == 0;
    };
    const auto is_needed = [&](const auto& leaf) { return paths.contains(leaf.first); };
    return std::ranges::none_of(cluster.nodes, lacks_it) && std::ranges::any_of(flatten_config({setting}), is_needed);
  };
  std::vector<json> shared;
  std::ranges::copy_if(first->own_settings, std::back_inserter(shared), is_shared_and_needed);
  return shared;
}

/// Quotes the text unless YAML is sure to read it as a plain string.
std::string yaml_word(const std::string& text) {
  constexpr std::array<std::string_view, 9> no_texts = {"y", "n", "yes", "no", "on", "off", "true", "false", "null"};
  const auto is_letter = [](unsigned char each) { return std::isalpha(each) != 0; };
  const bool is_word = !text.empty() && std::ranges::all_of(text, is_letter);
  return is_word && std::ranges::count(no_texts, lower_case(text)) == 0 ? text : json(text).dump();
}

std::string flow_text(const json& value) {
  if (value.is_string()) return yaml_word(value.get<std::string>());
  if (!value.is_structured()) return value.dump();
  std::vector<std::string> parts;
  for (const auto& [key, member] : value.items()) {
    parts.push_back((value.is_object() ? yaml_word(key) + ": " : "") + flow_text(member));
  }
  return value.is_object() ? fmt::format("{{{}}}", fmt::join(parts, ", "))
                           : fmt::format("[{}]", fmt::join(parts, ", "));
}

}  // namespace

std::vector<json> own_settings(const std::vector<json>& generated, const std::vector<json>& running) {
  std::vector<json> settings;
  for (const json& document : running) {
    const auto same_kind =
        std::ranges::find(generated, at(document, {"kind"}), [](const json& each) { return at(each, {"kind"}); });
    if (same_kind == generated.end()) {
      settings.push_back(document);
    } else if (const json patch = patch_between(*same_kind, document); !document.contains("kind") && !patch.is_null()) {
      std::ranges::move(split_into_settings(patch, keys_of_a_setting), std::back_inserter(settings));
    }
  }
  std::erase_if(settings, may_hold_a_secret);
  return settings;
}

SharedSettings shared_settings(const FoundCluster& cluster, const std::set<std::string>& paths) {
  SharedSettings shared{.of_all = {}, .of_control_planes = {}, .of_workers = shared_by(Role::worker, cluster, paths)};
  for (json& setting : shared_by(Role::control_plane, cluster, paths)) {
    const bool is_of_workers_too = std::erase(shared.of_workers, setting) > 0;
    (is_of_workers_too ? shared.of_all : shared.of_control_planes).push_back(std::move(setting));
  }
  return shared;
}

std::string patch_line(const json& patch) {
  const std::string text = flow_text(patch);
  return patch.size() == 1 ? text.substr(1, text.size() - 2) : text;
}

}  // namespace tbx
