#include "cli/commands/adopt/find_clusters.h"

#include <algorithm>
#include <filesystem>
#include <vector>

#include <fmt/format.h>

#include "cli/wiring/needed_tools.h"
#include "providers/access/hosts_file.h"
#include "providers/access/script_hosts.h"
#include "providers/hyperv/host.h"
#include "providers/kubernetes/cluster_look.h"
#include "providers/sim/systems/script_made.h"
#include "providers/sim/world/world_file.h"
#include "providers/support/files/private_file.h"
#include "providers/support/files/private_work_folder.h"
#include "providers/support/powershell/host_connection.h"
#include "providers/support/tools/local_tools.h"
#include "providers/support/tools/own_tools.h"
#include "providers/talos/adopt/foreign_clusters.h"
#include "providers/talos/adopt/save_cluster.h"
#include "specs/load/load.h"
#include "specs/versions/versions.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

/// Returns the first talosconfig that exists: in TALOSCONFIG, where scripts leave theirs, or in ~/.talos. Empty if
/// there is none.
fs::path usual_talosconfig() {
  std::vector<fs::path> places{path_from_text(read_environment("TALOSCONFIG").value_or("")),
                               fs::path("_out") / "talosconfig", "talosconfig"};
  for (const char* home : {"HOME", "USERPROFILE"}) {
    if (const auto folder = read_environment(home)) {
      places.push_back(path_from_text(*folder) / ".talos" / "config");
    }
  }
  std::error_code error;
  for (const fs::path& place : places) {
    if (fs::is_regular_file(place, error)) return place;
  }
  return {};
}

Result<fs::path> talosconfig_for(const std::string& given) {
  fs::path talosconfig = given.empty() ? usual_talosconfig() : path_from_text(given);
  std::error_code error;
  // The file has to exist, or talosctl would create it.
  if (fs::is_regular_file(talosconfig, error)) return talosconfig;
  return failure(ErrorKind::rejected,
                 given.empty() ? "no talosconfig was found. The scripts that made the cluster wrote one: name it with "
                                 "--talosconfig FILE"
                               : fmt::format("there is no file {}", given));
}

/// Returns the tools whose releases fit `talos_version`.
LocalTools tools_for(const std::string& talos_version) {
  ClusterSpec any;
  any.talos_version = talos_version;
  return LocalTools(fitting_releases(any));
}

bool is_simulated(const SimArguments& sim) { return sim.systems.contains(System::talos) && !sim.file.empty(); }

/// Asks Kubernetes for its Nodes, with a temporary kubeconfig.
KubernetesState ask_nodes(Tools& tools, const fs::path& talosconfig, const FoundCluster& cluster) {
  Observed seen;
  if (!cluster.etcd.has_leader) {
    seen.kubernetes.reason = "etcd has no leader, so the API does not answer";
    return seen.kubernetes;
  }
  const std::string& address = cluster.nodes.front().address;
  const auto folder = PrivateWorkFolder::make(own_folder("adopt"));
  const Status looked =
      !folder ? tl::unexpected(folder.error())
              : save_foreign_kubeconfig(tools, talosconfig, folder->path(), address).and_then([&] {
                  return ClusterLook(Kubectl(tools, folder->path())).look(address, ClusterSpec(), {}, "", seen, {});
                });
  seen.kubernetes.presence = looked ? Presence::present : Presence::unknown;
  if (!looked) seen.kubernetes.reason = looked.error().message;
  return seen.kubernetes;
}

void ask_host(FoundClusters& found) {
  std::vector<std::string> disks;
  for (const FoundCluster& cluster : found.clusters) {
    for (const FoundNode& node : cluster.nodes) {
      if (!node.machine.disk_path.empty()) disks.push_back(node.machine.disk_path);
    }
  }
  const auto connection = connect_to_host();
  const auto powershell = connection->open_powershell(usual_start_seconds);
  const auto look = Host{*powershell, own_folder("adopt")}.look_before_adoption(disks);
  if (!look) {
    found.traces.disks_reason = look.error().message;
    return;
  }
  found.traces.unused_disks = look->unused_disks;
  for (FoundCluster& cluster : found.clusters) {
    for (FoundNode& node : cluster.nodes) {
      node.is_generation_1 = std::ranges::count(look->generation_1, node.machine.id) != 0;
    }
  }
}

/// Fills in the Nodes of each cluster, the generations of its VMs, and `found.traces`. A fact that can't be checked
/// gets a reason instead.
void look_around(const SimArguments& sim, Tools& tools, const fs::path& talosconfig, FoundClusters& found) {
  if (found.clusters.empty()) return;
  for (FoundCluster& cluster : found.clusters) cluster.kubernetes = ask_nodes(tools, talosconfig, cluster);
  const bool is_host_real = sim.file.empty() || !sim.systems.contains(System::hyperv);
  if (is_host_real) ask_host(found);
  ScriptTraces& traces = found.traces;
  traces.hosts_file = text_from_path(hosts_file_path());
  traces.hosts = read_script_hosts(read_private_file(hosts_file_path()).value_or(""));
  traces.talosconfig = text_from_path(talosconfig);
  const fs::path kubeconfig = talosconfig.parent_path() / "kubeconfig";  // scripts write both into one folder
  std::error_code error;
  if (fs::is_regular_file(kubeconfig, error)) traces.kubeconfig = text_from_path(kubeconfig);
}

}  // namespace

Result<FoundClusters> find_clusters(const SimArguments& sim, const std::string& talosconfig, const HostState& host) {
  if (is_simulated(sim)) {
    return sim::WorldFile::open(path_from_text(sim.file)).map([&](const sim::WorldFile& world) {
      return sim::find_script_clusters(world.world(), host);
    });
  }
  return talosconfig_for(talosconfig).and_then([&](const fs::path& opens) {
    LocalTools tools = tools_for(default_talos_version());
    return find_foreign_clusters(tools, opens, own_folder("adopt"), host).map([&](FoundClusters found) {
      look_around(sim, tools, opens, found);
      return found;
    });
  });
}

Status save_cluster(const SimArguments& sim, const std::string& talosconfig, const FoundCluster& cluster,
                    const fs::path& folder) {
  if (is_simulated(sim)) {
    return sim::WorldFile::open(path_from_text(sim.file)).and_then([&](const sim::WorldFile& world) {
      return sim::save_script_cluster(world.world(), cluster, folder);
    });
  }
  return talosconfig_for(talosconfig).and_then([&](const fs::path& opens) {
    LocalTools tools = tools_for(cluster.nodes.front().talos.version);
    return save_foreign_cluster(tools, opens, folder, cluster);
  });
}

}  // namespace tbx
