#include "specs/patches/patch_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "specs/ip.h"

namespace tbx {
namespace {

using nlohmann::json;

struct ManagedKey {
  const char* pointer;
  const char* instead;
};

constexpr std::array<ManagedKey, 5> managed_keys{{
    {"/machine/network/hostname", no_host_name},
    {"/machine/kubelet/extraArgs/hostname-override", no_host_name},
    {"/machine/ca",
     "this key would replace the cluster's Talos CA, and tbx could no longer reach the nodes: remove it"},
    {"/cluster/ca",
     "this key would replace the cluster's Kubernetes CA, and tbx could no longer reach the API: remove it"},
    {"/cluster/id", "tbx sets the cluster's ID itself, to tell clusters apart: leave this out"},
}};

/// Mappings that also hold settings of tbx: a node's address, its name, and what tbx needs to reach it.
constexpr std::array<std::string_view, 10> holds_own_settings{
    "/machine",         "/machine/network", "/machine/network/interfaces",
    "/machine/install", "/machine/kubelet", "/machine/kubelet/nodeIP",
    "/cluster",         "/cluster/network", "/cluster/controlPlane",
    "/cluster/etcd"};

struct NetworkKey {
  const char* of_talos;
  const char* of_spec;
  const char* by_default;
};

constexpr std::array<NetworkKey, 2> network_keys{
    {{"podSubnets", "podSubnet", "10.244.0.0/16"}, {"serviceSubnets", "serviceSubnet", "10.96.0.0/12"}}};

/// Whether the patch sets the same single range that the cluster has anyway.
bool is_same_range(const json& value, const std::string& range) {
  if (!value.is_array() || value.size() != 1 || !value.front().is_string()) return false;
  const auto one = parse_ipv4_network(value.front().get<std::string>());
  const auto other = parse_ipv4_network(range);
  return one && other && *one == *other;
}

void check_subnets(Loading& loading, const Patch& patch) {
  const Field network = member(member(root_field(loading.document), "spec"), "network");
  for (const NetworkKey& key : network_keys) {
    const std::string place = std::string("/cluster/network/") + key.of_talos;
    const json::json_pointer pointer(place);
    if (!patch.value.contains(pointer)) continue;
    const std::string range = text_of(member(network, key.of_spec)).value_or(key.by_default);
    if (is_same_range(patch.value[pointer], range)) continue;
    complain_about(
        loading, patch, place,
        fmt::format(
            "{} can't be set in a patch. Remove it here, and set one IPv4 range with network: {{{}: …}} below spec",
            key.of_talos, key.of_spec));
  }
}

void check_deletion(Loading& loading, const Patch& patch, const std::string& path, bool is_item) {
  const json& value = patch.value.at(json::json_pointer(path));
  if (value.at("$patch") != "delete") {
    complain_about(loading, patch, path + "/$patch", "Talos supports only $patch: delete");
  } else if (std::ranges::count(holds_own_settings, path) > 0) {
    complain_about(loading, patch, path,
                   "this patch deletes a section in which tbx has settings of its own, such as the node's address: "
                   "delete only the keys that you added");
  } else if (is_item && std::ranges::none_of(value.items(), [](const auto& entry) {
               return entry.key() != "$patch" && entry.value().is_string();
             })) {
    complain_about(loading, patch, path,
                   "Talos can't tell which item to delete: add a key that identifies it, like interface: eth1");
  }
}

/// `lists`: the number of lists around the value. Talos can delete only whole items of a list.
void find_deletions(Loading& loading, const Patch& patch, const std::string& path, int lists, bool is_item) {
  const json& value = patch.value.at(json::json_pointer(path));
  if (value.is_object() && value.contains("$patch")) {
    if (lists > (is_item ? 1 : 0)) {
      complain_about(
          loading, patch, path,
          "a patch can't delete a key inside a list item: delete the whole item, then add it again without that key");
    } else {
      check_deletion(loading, patch, path, is_item);
    }
    return;
  }
  if (!value.is_structured()) return;
  for (const auto& [key, member] : value.items()) {
    if (member.is_structured()) {
      find_deletions(loading, patch, child_path(path, key), lists + (value.is_array() ? 1 : 0), value.is_array());
    }
  }
}

}  // namespace

void complain_about(Loading& loading, const Patch& patch, std::string_view below, std::string message,
                    Problem::Severity severity) {
  const std::string path = patch.path + std::string(below);
  const Position at = below.empty() ? value_position(patch.document, path) : key_position(patch.document, path);
  loading.problems.push_back(make_problem(*patch.document.source, at, path, std::move(message), severity));
}

void check_managed_keys(Loading& loading, const Patch& patch) {
  if (patch.value.contains("kind")) {
    if (!patch.value.contains("apiVersion")) {
      complain_about(loading, patch, "/kind", "a document with a kind also needs apiVersion: v1alpha1");
    }
    return;
  }
  for (const ManagedKey& key : managed_keys) {
    if (patch.value.contains(json::json_pointer(key.pointer))) {
      complain_about(loading, patch, key.pointer, key.instead);
    }
  }
  check_subnets(loading, patch);
}

void check_deletions(Loading& loading, const Patch& patch) {
  if (patch.value.contains("kind") && patch.value.value("$patch", json()) == "delete") return;
  find_deletions(loading, patch, "", 0, false);
}

}  // namespace tbx
