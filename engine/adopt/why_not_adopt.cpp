// Finds the obstacles to adopting a cluster that show without a cluster file.
#include <algorithm>
#include <functional>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/adopt/adoption.h"
#include "engine/adopt/lost_machines.h"
#include "engine/facts/shell_words.h"
#include "specs/base/text_layout.h"
#include "specs/names.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

using Obstacles = std::vector<Refusal>;

const FoundNode* node_called(const FoundCluster& cluster, const std::string& host_name) {
  const auto node =
      std::ranges::find_if(cluster.nodes, [&](const auto& each) { return each.talos.hostname == host_name; });
  return node == cluster.nodes.end() ? nullptr : &*node;
}

void judge_member(const FoundCluster& cluster, const EtcdMember& member, Obstacles& obstacles) {
  const FoundNode* node = node_called(cluster, member.node);
  if (node == nullptr) return;  // refusals_for_lost_machines() reports this member
  if (member.learner) {
    obstacles.push_back(
        {"etcd-member",
         fmt::format("the etcd member on {} is still a learner: wait until it is a full member", node->machine.name)});
  } else if (!member.healthy) {
    obstacles.push_back(
        {"etcd-member",
         fmt::format("the etcd member on {} is not healthy: talosctl service etcd shows why", node->machine.name)});
  }
}

void judge_etcd(const FoundCluster& cluster, Obstacles& obstacles) {
  const EtcdState& etcd = cluster.etcd;
  if (etcd.presence != Presence::present) {
    obstacles.push_back({"etcd", fmt::format("etcd could not be checked: {}. Start all control planes",
                                             etcd.reason.empty() ? "no control plane answers" : etcd.reason)});
    return;
  }
  if (!etcd.has_leader) {
    obstacles.push_back({"etcd", "etcd has no leader, so it can't work: start all control planes"});
  }
  if (!etcd.lists_agree) {
    obstacles.push_back({"etcd",
                         "the control planes don't agree on the members of etcd: some may belong to another etcd "
                         "cluster. Compare: talosctl etcd members"});
  }
  for (const std::string& alarm : etcd.alarms) {
    obstacles.push_back(
        {"etcd-alarm",
         fmt::format(
             "etcd has the alarm {}: make room (talosctl etcd defrag), then clear it (talosctl etcd alarm disarm)",
             printable(alarm))});
  }
  for (const EtcdMember& member : etcd.members) judge_member(cluster, member, obstacles);
}

void judge_versions(const FoundCluster& cluster, Obstacles& obstacles) {
  std::set<std::string> talos;
  std::set<std::string> kubernetes;
  std::set<std::string> schematics;
  for (const FoundNode& node : cluster.nodes) {
    talos.insert(node.talos.version);
    kubernetes.insert(node.kubernetes_version);
    schematics.insert(node.talos.schematic);
    if (const auto taken = parse_talos_version(node.talos.version); !taken) {
      obstacles.push_back(
          {"talos-version",
           fmt::format(
               "{} runs Talos {}, which tbx can't manage: upgrade it first, one minor release at a time (talosctl "
               "upgrade)",
               node.machine.name, node.talos.version)});
    }
  }
  if (talos.size() > 1 || kubernetes.size() > 1) {
    obstacles.push_back(
        {"versions", fmt::format("the nodes run different versions (Talos {}; Kubernetes {}): finish the upgrade first",
                                 fmt::join(talos, ", "), fmt::join(kubernetes, ", "))});
  }
  if (schematics.size() > 1) {
    obstacles.push_back({"schematic",
                         "the nodes have different Talos images (schematics), but tbx uses one image for all nodes: "
                         "upgrade them all to the same image (talosctl upgrade --image)"});
  }
}

void judge_configs(const FoundCluster& cluster, Obstacles& obstacles) {
  for (const FoundNode& node : cluster.nodes) {
    const auto is_of_omni = [](const auto& leaf) { return leaf.first.starts_with("SideroLinkConfig"); };
    if (std::ranges::any_of(node.running, is_of_omni)) {
      obstacles.push_back(
          {"omni",
           fmt::format(
               "Omni manages {}: two managers would undo each other's work. Keep the cluster in Omni, or take it out "
               "of Omni first",
               node.machine.name)});
    }
    if (config_text(node.running, "cluster.controlPlane.endpoint").empty()) {
      obstacles.push_back(
          {"config",
           fmt::format("the machine config of {} has a layout that this version of tbx can't read: update tbx",
                       node.machine.name)});
    }
  }
  const auto discovery = cluster.nodes.front().running.find("cluster.discovery.enabled");
  const bool is_off = discovery != cluster.nodes.front().running.end() && discovery->second == "false";
  if (is_off && cluster.nodes.size() > 1) {
    obstacles.push_back({"discovery",
                         "the nodes' addresses come from DHCP and may change, and without cluster discovery the "
                         "nodes would not find each other again: set cluster.discovery.enabled to true in their "
                         "machine configs"});
  }
}

void judge_host(const FoundCluster& cluster, const HostState& host, Obstacles& obstacles) {
  for (const FoundNode& node : cluster.nodes) {
    if (node.is_generation_1) {
      obstacles.push_back(
          {"generation",
           fmt::format("the VM {} is of generation 1, and tbx manages only those of generation 2: replace "
                       "the node by one in a new VM of generation 2",
                       printable(node.machine.name))});
    }
    const auto same = std::ranges::count(host.machines, node.machine.bios_guid, &Machine::bios_guid);
    if (same > 1) {
      obstacles.push_back(
          {"identity",
           fmt::format(
               "{} VMs have the BIOS GUID of {}, so one is a copy: keep the VM that runs the node, and remove the copy",
               same, node.machine.name)});
    }
    if (node.machine.switch_name != cluster.nodes.front().machine.switch_name) {
      obstacles.push_back(
          {"switch", fmt::format("{} is connected to the switch {}, but {} to {}: tbx can only manage clusters whose "
                                 "nodes all use the same switch",
                                 node.machine.name, node.machine.switch_name, cluster.nodes.front().machine.name,
                                 cluster.nodes.front().machine.switch_name)});
    }
  }
}

/// Two clusters with the same name would share a disk folder and a lock.
void judge_namesakes(const FoundCluster& cluster, const HostState& host, Obstacles& obstacles) {
  const auto is_of_other = [&](const auto& each) {
    return each.mark.cluster == cluster.name && each.mark.cluster_id != cluster.id;
  };
  if (std::ranges::any_of(host.machines, is_of_other) || std::ranges::any_of(host.disks, is_of_other)) {
    obstacles.push_back(
        {"name-taken", fmt::format("tbx already manages a cluster called {} on this host (tbx list shows it), and two "
                                   "clusters can't have the same name. Destroy that cluster first, or change "
                                   "cluster.clusterName in the machine configs of this one",
                                   cluster.name)});
  }
}

/// A node that can't be asked would be left out of the file.
void judge_silent_machines(const FoundCluster& cluster, const HostState& host, Obstacles& obstacles) {
  for (const Machine& machine : host.machines) {
    const bool is_found =
        std::ranges::any_of(cluster.nodes, [&](const FoundNode& node) { return node.machine.id == machine.id; });
    if (is_found || !machine.mark.cluster.empty() || !is_named_like_a_node(cluster.name, machine.name)) continue;
    obstacles.push_back(
        {"silent-vm",
         fmt::format("the VM {} has the name of a node of this cluster, but tbx could not find out whether it is that "
                     "node. If it is, start it, and wait until its Talos answers. If not, rename it",
                     machine.name)});
  }
}

void judge_disks(const FoundCluster& cluster, Obstacles& obstacles) {
  for (const FoundNode& node : cluster.nodes) {
    if (!node.machine.disk_path.ends_with(".avhdx")) continue;
    obstacles.push_back(
        {"checkpoint", fmt::format("{1} has a checkpoint, perhaps an automatic one, and tbx can't manage disks with "
                                   "checkpoints. Remove it: Set-VM {0} -AutomaticCheckpointsEnabled $false; "
                                   "Remove-VMSnapshot -VMName {0}. Then wait until Hyper-V has merged the checkpoint",
                                   vm_argument(node.machine), node.machine.name)});
  }
}

/// The file has one size for all nodes of a role.
void judge_sizes(const FoundCluster& cluster, Obstacles& obstacles) {
  const FoundNode* before = nullptr;
  for (const FoundNode& node : cluster.nodes) {
    if (node.disk_gib == 0) {
      obstacles.push_back({"sizes", fmt::format("Talos on {} did not report the size of its disk: run tbx adopt again",
                                                node.machine.name)});
    }
    const bool is_as_before =
        before == nullptr || before->role != node.role ||
        (before->machine.cpu_count == node.machine.cpu_count && before->machine.memory_mib == node.machine.memory_mib &&
         before->disk_gib == node.disk_gib);
    if (!is_as_before) {
      obstacles.push_back({"sizes", fmt::format("{} and {} have different CPUs, memory or disks, but they would be in "
                                                "the same pool, whose nodes all have one size: give them the same size",
                                                before->machine.name, node.machine.name)});
    }
    before = &node;
  }
}

void judge_names(const FoundCluster& cluster, Obstacles& obstacles) {
  if (!is_dns_label(cluster.name)) {
    obstacles.push_back(
        {"name", fmt::format("the cluster is called \"{}\", and tbx accepts only names with lower-case letters, digits "
                             "and hyphens: change cluster.clusterName in the machine configs",
                             printable(cluster.name))});
  }
}

}  // namespace

std::vector<Refusal> why_not_adopt(const FoundCluster& cluster, const HostState& host) {
  Obstacles obstacles;
  judge_names(cluster, obstacles);
  judge_etcd(cluster, obstacles);
  std::ranges::move(refusals_for_lost_machines(cluster, host), std::back_inserter(obstacles));
  judge_versions(cluster, obstacles);
  judge_configs(cluster, obstacles);
  if (auto verdict = why_not_keep_network(cluster)) obstacles.push_back(*std::move(verdict));
  judge_host(cluster, host, obstacles);
  judge_namesakes(cluster, host, obstacles);
  judge_silent_machines(cluster, host, obstacles);
  judge_disks(cluster, obstacles);
  judge_sizes(cluster, obstacles);
  return obstacles;
}

}  // namespace tbx
