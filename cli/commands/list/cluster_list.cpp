#include "cli/commands/list/cluster_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "engine/facts/clusters_on_host.h"
#include "specs/base/json_writer.h"
#include "specs/base/text_layout.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

/// Each member is a field of the JSON document.
struct ListedCluster {
  std::string name;
  std::string id;
  int machines = 0;
  int running = 0;
  std::int64_t memory_mib = 0;
  std::int64_t running_memory_mib = 0;
  std::int64_t disk_gib = 0;
  std::string made_from;
  std::string made_on;
  bool is_asleep = false;
  std::string talos_version = {};
  std::string kubernetes_version = {};
  bool operator==(const ListedCluster&) const = default;
  static constexpr std::array<std::string_view, 3> later_members{"is_asleep", "talos_version", "kubernetes_version"};
};
BOOST_DESCRIBE_STRUCT(ListedCluster, (),
                      (name, id, machines, running, memory_mib, running_memory_mib, disk_gib, made_from, made_on,
                       is_asleep, talos_version, kubernetes_version))

struct ClusterList {
  int format_version = 1;
  std::vector<ListedCluster> clusters;
  int other_machines = 0;
};
BOOST_DESCRIBE_STRUCT(ClusterList, (), (format_version, clusters, other_machines))

ListedCluster listed(const ClusterOnHost& cluster, const VersionsById& versions) {
  ListedCluster row{.name = cluster.name,
                    .id = cluster.cluster_id,
                    .machines = static_cast<int>(cluster.machines.size()),
                    .made_from = cluster.made_from,
                    .made_on = cluster.made_on};
  for (const Machine* machine : cluster.machines) {
    const bool is_running = machine->power == Power::running;
    row.running += is_running ? 1 : 0;
    row.memory_mib += machine->memory_mib;
    row.running_memory_mib += is_running ? machine->memory_mib : 0;
    row.is_asleep = row.is_asleep || machine->mark.is_asleep;
  }
  if (const auto applied = versions.find(cluster.cluster_id); applied != versions.end()) {
    row.talos_version = applied->second.talos;
    row.kubernetes_version = applied->second.kubernetes;
  }
  for (const Disk* disk : cluster.disks) row.disk_gib += disk->size_gib;
  return row;
}

ClusterList list_of(const HostState& host, const VersionsById& versions) {
  ClusterList list;
  for (const ClusterOnHost& cluster : clusters_on_host(host)) list.clusters.push_back(listed(cluster, versions));
  list.other_machines = static_cast<int>(
      std::ranges::count_if(host.machines, [](const Machine& each) { return each.mark.cluster.empty(); }));
  return list;
}

using Cells = std::array<std::string, 7>;

/// If two clusters have the same name, their IDs tell them apart.
std::string name_of(const ListedCluster& row, const ClusterList& list) {
  const bool is_alone = std::ranges::count(list.clusters, row.name, &ListedCluster::name) == 1;
  return printable(is_alone ? row.name : fmt::format("{} ({})", row.name, short_id(row.id)));
}

std::string state_of(const ListedCluster& row) {
  if (row.machines == 0) return "no VMs";
  if (row.running == row.machines) return "running";
  if (row.running > 0) return fmt::format("{} of {} run", row.running, row.machines);
  return row.is_asleep ? "asleep" : "off";
}

std::string or_dash(const std::string& text) { return text.empty() ? "-" : printable(text); }

Cells cells_of(const ListedCluster& row, const ClusterList& list) {
  const std::string memory = memory_text(row.memory_mib);
  return {name_of(row, list),
          state_of(row),
          row.running == row.machines ? memory : fmt::format("{} of {}", memory_text(row.running_memory_mib), memory),
          fmt::format("{}Gi", row.disk_gib),
          or_dash(row.talos_version),
          or_dash(row.kubernetes_version),
          row.made_from.empty() ? "not known" : printable(row.made_from)};
}

}  // namespace

std::string clusters_to_text(const HostState& host, const VersionsById& versions, const TextStyle& style) {
  const ClusterList list = list_of(host, versions);
  std::string out = list.clusters.empty() ? "This host has no cluster that tbx made.\n" : "";
  std::vector<Cells> rows{{"cluster", "state", "memory", "disks", "Talos", "Kubernetes", "made from"}};
  for (const ListedCluster& cluster : list.clusters) rows.push_back(cells_of(cluster, list));
  std::array<std::size_t, 6> widths{};
  for (const Cells& row : rows) {
    for (std::size_t i = 0; i < widths.size(); ++i) widths[i] = std::max(widths[i], display_width(row[i]) + 2);
  }
  for (std::size_t line = 0; line < rows.size() && !list.clusters.empty(); ++line) {
    std::string text;
    for (std::size_t i = 0; i < widths.size(); ++i) text += padded(rows[line][i], widths[i]);
    // The path is not wrapped, so that it can be copied.
    out += painted(line == 0 ? Ink::bold : Ink::plain, text + rows[line].back(), style) + '\n';
  }
  if (list.other_machines == 0) return out;
  const std::string others = counted(static_cast<std::size_t>(list.other_machines), "other VM");
  return out +
         fmt::format("\nThis host also has {} that tbx did not make.\nTo look for Talos clusters there: tbx adopt\n",
                     others);
}

std::string clusters_to_json(const HostState& host, const VersionsById& versions) {
  return to_json_text<JsonForm{.omits_later_members = true}>(list_of(host, versions)) + '\n';
}

}  // namespace tbx
