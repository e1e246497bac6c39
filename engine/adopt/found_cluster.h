// Clusters of Talos in VMs that tbx did not make, as far as they tell about themselves.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/adopt/script_traces.h"
#include "engine/configs/config_paths.h"
#include "engine/facts/observed_host.h"
#include "engine/facts/observed_kubernetes.h"
#include "engine/facts/observed_talos.h"
#include "specs/cluster_spec.h"

namespace tbx {

struct FoundNode {
  Machine machine;      ///< as the host tells it; the mark is empty, or says that the VM was taken over
  std::string address;  ///< at which its Talos answered
  Role role = Role::worker;
  /// Its host name is what Talos calls it, and so its Node and its member of etcd. The config is in `running`.
  TalosNode talos;
  std::string kubernetes_version;                 ///< of its kubelet, with the leading v
  std::int64_t disk_gib = 0;                      ///< 0: not told
  bool is_generation_1 = false;                   ///< its VM: Hyper-V's older kind
  FlatConfig generated;                           ///< what `talosctl gen config` gives for such a node
  FlatConfig running;                             ///< both without any secret
  std::vector<nlohmann::json> own_settings = {};  ///< see own_settings.h
};

struct FoundCluster {
  std::string name;              ///< cluster.clusterName of its machine configs: any text
  std::string id;                ///< as Mark::cluster_id
  std::vector<FoundNode> nodes;  ///< control planes first, then by the names of their VMs; not empty
  EtcdState etcd;
  KubernetesState kubernetes = {};  ///< only whether its API answered, and all its Nodes
};

/// Null: the cluster has no node of this role.
const FoundNode* first_node_of(const FoundCluster& cluster, Role role);

/// Whether its Talos is asked where it belongs: nobody manages it, or it was taken over, perhaps with only a part of
/// its cluster.
bool may_be_of_scripts(const Machine& machine);

/// Whether all its VMs were taken over already.
bool is_taken_over(const FoundCluster& cluster);

/// A VM that did not tell whether it belongs to a cluster.
struct ClosedMachine {
  std::string name;
  std::string reason;
  bool operator==(const ClosedMachine&) const = default;
};

struct FoundClusters {
  std::vector<FoundCluster> clusters;  ///< sorted by name, then ID
  std::vector<ClosedMachine> closed;   ///< whose Talos port is open; sorted by name
  ScriptTraces traces = {};
};

/// VMs without a mark that can't be asked: they are off, or the host knows no address of theirs.
std::vector<ClosedMachine> machines_out_of_reach(const HostState& host);

/// Puts each node into its cluster, and all into their order. `cluster` and `id` of a node are those of its config.
struct NodeOfCluster {
  std::string cluster;
  std::string id;
  FoundNode node;
};
std::vector<FoundCluster> clusters_of(std::vector<NodeOfCluster> nodes);

/// The text at this path of a config; empty where it has none.
std::string config_text(const FlatConfig& config, const std::string& path);

}  // namespace tbx
