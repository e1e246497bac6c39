#include <fmt/format.h>

#include <algorithm>

#include "specs/did_you_mean.h"
#include "specs/load/load_steps.h"
#include "specs/patches/patch_rules.h"
#include "specs/talos/config_types.h"

namespace tbx {
namespace {

using nlohmann::json;

/// The keys of Talos' first config document, which has no `kind`.
const std::vector<std::string> machine_config_keys{"cluster", "debug", "machine", "persist", "version"};

constexpr std::string_view no_json_patch =
    "a JSON patch (a list with op and path) can't change a Talos config of several documents: write the patch as YAML "
    "keys, which Talos merges into the config";

/// Source: Talos, Validate in pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go.
const json::json_pointer only_on_control_planes("/cluster/etcd");
const json::json_pointer talos_api_access("/machine/features/kubernetesTalosAPIAccess");
const json::json_pointer cards("/machine/network/interfaces");

/// The paths in the patch that Talos refuses on workers.
std::vector<json::json_pointer> refused_on_workers(const json& patch) {
  std::vector<json::json_pointer> refused;
  if (patch.contains(only_on_control_planes)) refused.push_back(only_on_control_planes);
  const json::json_pointer is_on = talos_api_access / "enabled";
  if (patch.contains(is_on) && patch.at(is_on) == true) refused.push_back(talos_api_access);
  const json own = patch.contains(cards) ? patch.at(cards) : json();
  for (std::size_t i = 0; own.is_array() && i < own.size(); ++i) {
    if (own[i].is_object() && own[i].contains("vip")) refused.push_back(cards / i / "vip");
  }
  return refused;
}

bool is_document_of_control_planes(const json& patch) {
  const json kind = patch.value("kind", json());
  const TalosType* type = kind.is_string() ? find_talos_document(kind.get<std::string>()) : nullptr;
  return type != nullptr && type->is_for_control_planes;
}

bool is_json_patch(const json& value) {
  return value.is_array() || (value.is_object() && value.contains("op") && value.contains("path"));
}

/// Checks the top-level keys of the document without a `kind`. Other documents are for check_fields().
void check_keys(Loading& loading, const Patch& patch) {
  if (patch.value.contains("kind")) return;
  for (const auto& key : patch.value.items()) {
    if (std::ranges::count(machine_config_keys, key.key()) > 0) continue;
    std::string hint = did_you_mean(key.key(), machine_config_keys);
    if (hint.empty()) hint = ": a patch begins with machine or cluster, or has a kind and an apiVersion";
    complain_about(loading, patch, child_path("", key.key()),
                   in_quotes(key.key()) + " is not a key of a Talos machine config" + hint);
  }
}

void check_role(Loading& loading, const Patch& patch, PatchedNodes::Kind nodes) {
  if (nodes == PatchedNodes::workers) {
    std::vector<json::json_pointer> refused = refused_on_workers(patch.value);
    if (is_document_of_control_planes(patch.value)) refused.emplace_back("/kind");
    for (const json::json_pointer& place : refused) {
      complain_about(loading, patch, place.to_string(),
                     "Talos accepts this only on control planes: move it to controlPlane.patches");
    }
  }
  const json::json_pointer type("/machine/type");
  const json own = nodes == PatchedNodes::workers          ? json("worker")
                   : nodes == PatchedNodes::control_planes ? json("controlplane")
                                                           : json();
  if (patch.value.contains(type) && patch.value[type] != own) {
    complain_about(loading, patch, type.to_string(),
                   "tbx sets machine.type itself, depending on whether the node is in controlPlane or workers: remove "
                   "it from the patch");
  }
}

/// Whether the patch is a mapping that can be merged into a config.
bool is_mergeable(Loading& loading, const Patch& patch) {
  if (is_json_patch(patch.value)) {
    complain_about(loading, patch, "", std::string(no_json_patch));
  } else if (!patch.value.is_object() || patch.value.empty()) {
    complain_about(loading, patch, "",
                   "a patch has to be a mapping with keys of the machine config, such as machine or cluster");
  } else if (patch.value.value("kind", json()) == "HostnameConfig") {
    complain_about(loading, patch, "/kind", no_host_name);
  } else {
    return true;
  }
  return false;
}

void check_patch(Loading& loading, const Patch& patch, PatchedNodes nodes) {
  const std::size_t before = loading.problems.size();
  check_keys(loading, patch);
  check_role(loading, patch, nodes.kind);
  check_managed_keys(loading, patch);
  check_deletions(loading, patch);
  check_pitfalls(loading, patch, nodes.has_workers);
  check_fields(loading, patch);
  if (!has_errors(std::span(loading.problems).subspan(before))) check_addresses(loading, patch, nodes.count);
}

/// `file`: as the spec names it; empty for a patch in the spec itself.
void load_patch(Loading& loading, const std::string& file, const Patch& patch, PatchedNodes nodes,
                std::vector<LoadedPatch>& patches) {
  const json taken = as_talos_takes(patch);
  note_origin(loading, {"", file, patch.document, taken, patch.path});
  if (!is_mergeable(loading, patch)) return;
  check_patch(loading, patch, nodes);
  const std::string place = patch.path + (taken.contains("kind") ? "/kind" : "");
  patches.push_back(
      {taken.dump(), make_problem(*patch.document.source, key_position(patch.document, place), place, "")});
}

/// Removes the value, and every mapping around it that is empty then.
void erase_with_holders(json& patch, json::json_pointer place) {
  do {
    const std::string key = place.back();
    place.pop_back();
    patch.at(place).erase(key);
  } while (!place.empty() && patch.at(place).empty() && patch.at(place.parent_pointer()).is_object());
}

/// Whether the text is a patch itself, as other tools want it, and not the path of a file.
bool is_patch_text(std::string_view text) {
  return text.find_first_of("\n{") != std::string_view::npos || text.find(": ") != std::string_view::npos;
}

}  // namespace

std::vector<LoadedPatch> load_patches(Loading& loading, const Field& patches, PatchedNodes nodes) {
  std::vector<LoadedPatch> loaded;
  if (patches && !patches.value->is_array()) return loaded;
  for (const Field& patch : children(patches)) {
    if (patch.value->is_string() && is_patch_text(*text_of(patch))) {
      complain(loading, patch.path, "this patch is a string: write it as a mapping, without | or quotes");
    } else if (patch.value->is_string()) {
      for (const Document& document : read_beside(loading, patch, DocumentCount::many, always_talos)) {
        load_patch(loading, *text_of(patch), {document, document.value, ""}, nodes, loaded);
      }
    } else if (patch.value->is_object() || patch.value->is_array()) {
      load_patch(loading, "", {loading.document, *patch.value, patch.path}, nodes, loaded);
    }
  }
  return loaded;
}

std::vector<LoadedPatch> patches_for_workers(const std::vector<LoadedPatch>& patches) {
  std::vector<LoadedPatch> kept;
  for (const LoadedPatch& shared : patches) {
    json patch = json::parse(shared.text);
    if (is_document_of_control_planes(patch)) continue;
    const std::vector<json::json_pointer> refused = refused_on_workers(patch);
    if (refused.empty()) {
      kept.push_back(shared);
      continue;
    }
    for (const json::json_pointer& place : refused) erase_with_holders(patch, place);
    if (!patch.empty()) kept.push_back({patch.dump(), shared.place});
  }
  return kept;
}

}  // namespace tbx
