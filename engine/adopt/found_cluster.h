// Talos clusters in VMs that tbx did not make, as their nodes describe them.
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
  Machine machine;      ///< as the host reports it; the mark is empty unless the VM was adopted
  std::string address;  ///< the address at which Talos answered
  Role role = Role::worker;
  /// The state of Talos. Its host name is also the name of the Node and of the etcd member. The config is in `running`.
  TalosNode talos;
  std::string kubernetes_version;  ///< the kubelet's version, with the leading v
  std::int64_t disk_gib = 0;       ///< 0 if Talos did not report the size
  bool is_generation_1 = false;    ///< the VM is of Hyper-V's older kind
  FlatConfig generated;            ///< the output of `talosctl gen config` for such a node, without secrets
  FlatConfig running;              ///< the node's machine config, without secrets
  std::vector<nlohmann::json> own_settings = {};  ///< see own_settings.h
};

struct FoundCluster {
  std::string name;              ///< cluster.clusterName from the machine configs; may be any text
  std::string id;                ///< the same ID as Mark::cluster_id
  std::vector<FoundNode> nodes;  ///< never empty; control planes come first, then sorted by VM name
  EtcdState etcd;
  KubernetesState kubernetes = {};  ///< holds only the Nodes, and whether the API answered
};

/// Returns null if the cluster has no node of this role.
const FoundNode* first_node_of(const FoundCluster& cluster, Role role);

/// Whether tbx asks this VM's Talos for its cluster. It does if nobody manages the VM, or if the VM was adopted: an
/// adoption may have covered only a part of the cluster.
bool may_be_of_scripts(const Machine& machine);

/// Whether tbx has already adopted all VMs of the cluster.
bool is_taken_over(const FoundCluster& cluster);

/// A VM that did not say which cluster it belongs to, and the reason.
struct ClosedMachine {
  std::string name;
  std::string reason;
  bool operator==(const ClosedMachine&) const = default;
};

struct FoundClusters {
  std::vector<FoundCluster> clusters;  ///< sorted by name, then ID
  std::vector<ClosedMachine> closed;   ///< VMs with an open Talos port but no known cluster, sorted by name
  ScriptTraces traces = {};
};

/// The unmarked VMs that tbx can't ask, because they are off or the host does not know their address.
std::vector<ClosedMachine> machines_out_of_reach(const HostState& host);

/// A node with the cluster name and ID from its machine config. clusters_of() groups such nodes and sorts them.
struct NodeOfCluster {
  std::string cluster;
  std::string id;
  FoundNode node;
};
std::vector<FoundCluster> clusters_of(std::vector<NodeOfCluster> nodes);

/// The text at this path of a config, or an empty text if there is none.
std::string config_text(const FlatConfig& config, const std::string& path);

}  // namespace tbx
