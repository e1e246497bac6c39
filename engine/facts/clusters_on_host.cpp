#include "engine/facts/clusters_on_host.h"

#include <algorithm>
#include <map>
#include <utility>

namespace tbx {

std::vector<ClusterOnHost> clusters_on_host(const HostState& host) {
  std::map<std::pair<std::string, std::string>, ClusterOnHost> by_name;
  const auto cluster_of = [&](const Mark& mark) -> ClusterOnHost& {
    ClusterOnHost& cluster = by_name[{mark.cluster, mark.cluster_id}];
    cluster.name = mark.cluster;
    cluster.cluster_id = mark.cluster_id;
    if (cluster.made_from.empty()) cluster.made_from = mark.made_from;
    return cluster;
  };
  for (const Machine& machine : host.machines) {
    if (machine.mark.cluster.empty()) continue;
    ClusterOnHost& cluster = cluster_of(machine.mark);
    cluster.machines.push_back(&machine);
    const bool is_oldest = cluster.made_on.empty() || machine.made_on < cluster.made_on;
    if (is_oldest && !machine.made_on.empty()) cluster.made_on = machine.made_on;
  }
  for (const Disk& disk : host.disks) {
    if (!disk.mark.cluster.empty()) cluster_of(disk.mark).disks.push_back(&disk);
  }
  std::vector<ClusterOnHost> clusters;
  for (auto& [name, cluster] : by_name) clusters.push_back(std::move(cluster));
  return clusters;
}

std::vector<ClusterOnHost> clusters_named(const HostState& host, std::string_view name) {
  std::vector<ClusterOnHost> clusters = clusters_on_host(host);
  std::erase_if(clusters, [&](const ClusterOnHost& cluster) { return cluster.name != name; });
  return clusters;
}

std::string_view other_folder(const std::vector<ClusterOnHost>& clusters, const ClusterSpec& wanted) {
  const auto is_of_another = [&](const ClusterOnHost& cluster) {
    return !cluster.made_from.empty() && folder_of(cluster.made_from) != folder_of(wanted.file);
  };
  const bool is_known = !clusters.empty() && !wanted.file.empty();
  return is_known && std::ranges::all_of(clusters, is_of_another) ? folder_of(clusters.front().made_from)
                                                                  : std::string_view();
}

std::string_view folder_of(std::string_view file) {
  const std::size_t end = file.find_last_of("/\\");
  return end == std::string_view::npos ? std::string_view() : file.substr(0, end);
}

}  // namespace tbx
