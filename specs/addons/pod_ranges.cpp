#include "specs/addons/pod_ranges.h"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <vector>

#include "specs/addons/merge_values.h"
#include "specs/ip.h"

namespace tbx {
namespace {

using nlohmann::json;

/// The settings that determine the pod ranges, with Talos' defaults.
struct Settings {
  std::vector<std::string> subnets{"10.244.0.0/16"};
  int ipv4_length = 24;
  int ipv6_length = 64;
  bool are_given_by_kubernetes = true;
};

/// Reads a prefix length from a number, or from a text as in the arguments of Kubernetes' programs.
void take_length(const json& value, int& length) {
  if (value.is_number_integer()) length = value.get<int>();
  if (!value.is_string()) return;
  const auto& text = value.get_ref<const std::string&>();
  std::from_chars(text.data(), text.data() + text.size(), length);
}

void take_subnets(const json& value, std::vector<std::string>& subnets) {
  if (!value.is_array() || value.empty()) return;
  subnets.clear();
  for (const json& each : value) subnets.push_back(each.is_string() ? each.get<std::string>() : "");
}

void take_arguments(const json& arguments, Settings& settings) {
  if (!arguments.is_object()) return;
  for (const auto& [name, value] : arguments.items()) {
    if (name == "node-cidr-mask-size" || name == "node-cidr-mask-size-ipv4") take_length(value, settings.ipv4_length);
    if (name == "node-cidr-mask-size-ipv6") take_length(value, settings.ipv6_length);
    if (name == "allocate-node-cidrs") settings.are_given_by_kubernetes = value != "false" && value != false;
  }
}

/// Source: Talos 1.14, pkg/machinery/config/types/k8s: network.go, controller_manager.go.
void take_patch(const json& patch, Settings& settings) {
  const json kind = patch.value("kind", json());
  if (kind == "KubeNetworkConfig") {
    take_subnets(patch.value("podSubnets", json()), settings.subnets);
    take_length(patch.value("nodeCIDRMaskSizeIPv4", json()), settings.ipv4_length);
    take_length(patch.value("nodeCIDRMaskSizeIPv6", json()), settings.ipv6_length);
  } else if (kind == "KubeControllerManagerConfig") {
    take_arguments(patch.value("extraArgs", json()), settings);
  } else if (kind.is_null()) {
    take_arguments(value_at(patch, "cluster.controllerManager.extraArgs"), settings);
    const json& network = value_at(patch, "cluster.network.cni.name");
    if (network.is_string()) settings.are_given_by_kubernetes = network == "flannel";
  }
}

Settings settings_of(const ClusterSpec& spec) {
  Settings settings;
  if (!spec.network.pod_subnet.empty()) settings.subnets = {spec.network.pod_subnet};
  const auto control_plane = std::ranges::find(spec.nodes, Role::control_plane, &NodeSpec::role);
  if (control_plane != spec.nodes.end()) {
    for (const std::string& patch : control_plane->patches) take_patch(json::parse(patch, nullptr, false), settings);
  }
  const auto network = std::ranges::find_if(spec.addons, &AddonSpec::is_cni);
  if (network != spec.addons.end()) {
    // By default Cilium hands out its own ranges, and other networks may do so too.
    settings.are_given_by_kubernetes = value_at(json::parse(network->values), "ipam.mode") == "kubernetes";
  }
  return settings;
}

/// The ranges in a subnet like `10.244.0.0/16` or `fd00::/56`. Empty for a text without a slash.
std::optional<PodRanges> ranges_in(const std::string& subnet, const Settings& settings) {
  const std::size_t slash = subnet.find('/');
  if (slash == std::string::npos) return std::nullopt;
  int length = -1;
  std::from_chars(subnet.data() + slash + 1, subnet.data() + subnet.size(), length);
  PodRanges ranges{subnet, subnet.find(':') == std::string::npos ? settings.ipv4_length : settings.ipv6_length, 0};
  const int bits = ranges.node_prefix_length - length;
  constexpr int most_bits = 62;
  if (length >= 0 && bits >= 0) ranges.count = std::uint64_t{1} << std::min(bits, most_bits);
  return ranges;
}

}  // namespace

std::optional<PodRanges> pod_ranges(const ClusterSpec& spec) {
  const Settings settings = settings_of(spec);
  std::optional<PodRanges> fewest;
  if (!settings.are_given_by_kubernetes) return fewest;
  for (const std::string& subnet : settings.subnets) {
    const auto ranges = ranges_in(subnet, settings);
    if (ranges && (!fewest || ranges->count < fewest->count)) fewest = ranges;
  }
  return fewest;
}

std::string subnet_for_pods_of(const PodRanges& ranges, std::uint64_t node_count) {
  int length = ranges.node_prefix_length;
  while (length > 0 && (std::uint64_t{1} << (ranges.node_prefix_length - length)) < node_count) --length;
  const auto address = parse_ipv4_address(ranges.subnet.substr(0, ranges.subnet.find('/')));
  return address ? format_network(network_of(*address, length)) : "/" + std::to_string(length);
}

}  // namespace tbx
