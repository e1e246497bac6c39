// Writes the cluster file that describes a found cluster.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "engine/adopt/adoption.h"
#include "engine/configs/machine_config.h"
#include "specs/base/json_text.h"
#include "specs/names.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

std::string patch_lines(const std::vector<nlohmann::json>& patches, std::string_view indent) {
  std::string lines;
  for (const nlohmann::json& patch : patches) lines += fmt::format("{}- {}\n", indent, patch_line(patch));
  return lines;
}

std::string patches_text(const FoundCluster& cluster, const SharedSettings& settings) {
  std::string lines = patch_lines(settings.of_all, "    ");
  if (const nlohmann::json network = network_patch(cluster); !network.is_null()) {
    lines += "    # the network of the pods, which can't be changed in an existing cluster\n";
    lines += patch_lines({network}, "    ");
  }
  return lines.empty() ? "" : "  patches:\n" + lines;
}

std::string pool_text(const FoundCluster& cluster, Role role, const std::vector<nlohmann::json>& patches) {
  const FoundNode* node = first_node_of(cluster, role);
  if (node == nullptr) return {};
  std::vector<int> numbers = numbers_by_tbx(cluster, role);
  std::ranges::sort(numbers);
  const bool has_gap = numbers.back() != static_cast<int>(numbers.size());
  const std::string which =
      has_gap ? fmt::format("nodes: [{}]", fmt::join(numbers, ", ")) : fmt::format("count: {}", numbers.size());
  const std::string_view pool = role == Role::control_plane ? "controlPlane" : "workers";
  const std::vector<std::string> keys{which, fmt::format("cpus: {}", node->machine.cpu_count),
                                      "memory: " + memory_text(node->machine.memory_mib),
                                      fmt::format("disk: {}Gi", node->disk_gib)};
  if (patches.empty()) return fmt::format("  {}: {{{}}}\n", pool, fmt::join(keys, ", "));
  return fmt::format("  {}:\n    {}\n    patches:\n{}", pool, fmt::join(keys, "\n    "),
                     patch_lines(patches, "      "));
}

/// Returns a text such as ", podSubnet: 10.1.0.0/16" if the subnet differs from Talos' default.
std::string subnet_text(const FoundNode& node, const std::string& path, std::string_view key) {
  const auto running = node.running.find(path);
  const auto generated = node.generated.find(path);
  if (running == node.running.end() || (generated != node.generated.end() && generated->second == running->second)) {
    return {};
  }
  const auto subnets = nlohmann::json::parse(running->second, nullptr, false);
  const bool is_one = subnets.is_array() && subnets.size() == 1 && subnets.front().is_string();
  return is_one ? fmt::format(", {}: {}", key, json_text(subnets.front().get<std::string>())) : "";
}

std::string schematic_text(const std::string& schematic) {
  return schematic.empty() || schematic == stock_schematic ? "" : fmt::format(", schematic: {}", json_text(schematic));
}

}  // namespace

std::string file_of(const FoundCluster& cluster, const SharedSettings& settings) {
  const FoundNode& first = cluster.nodes.front();
  const std::string& switch_name = first.machine.switch_name;
  std::string text = fmt::format(
      "apiVersion: tbx/v1\n"
      "kind: Cluster\n"
      "metadata: {{name: {}}}\n"
      "spec:\n"
      "  protect: true                # tbx deletes nothing of this cluster\n"
      "  talos: {{version: {}{}}}\n"
      "  kubernetes: {{version: {}}}\n",
      is_dns_label(cluster.name) ? cluster.name : json_text(cluster.name), first.talos.version,
      schematic_text(first.talos.schematic), first.kubernetes_version);
  if (switch_name != HypervSpec().switch_name)
    text += fmt::format("  hyperv: {{switch: {}}}\n", json_text(switch_name));
  text += fmt::format("  network: {{nodeSubnet: none{}{}}}{}\n",
                      subnet_text(first, "cluster.network.podSubnets", "podSubnet"),
                      subnet_text(first, "cluster.network.serviceSubnets", "serviceSubnet"), network_remark(cluster));
  return text + pool_text(cluster, Role::control_plane, settings.of_control_planes) +
         pool_text(cluster, Role::worker, settings.of_workers) + patches_text(cluster, settings);
}

}  // namespace tbx
