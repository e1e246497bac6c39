#include "engine/adopt/lost_machines.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/adopt/adoption.h"
#include "specs/base/text_layout.h"

namespace tbx {

namespace {

Whereabouts without_machine(const FoundCluster& cluster) {
  return is_on_default_switch(cluster) ? Whereabouts::gone : Whereabouts::not_on_host;
}

const KubernetesNode* node_of(const EtcdMember& member, const FoundCluster& cluster) {
  const auto& nodes = cluster.kubernetes.nodes;
  const auto node = std::ranges::find(nodes, member.node, &KubernetesNode::name);
  return member.node.empty() || node == nodes.end() ? nullptr : &*node;
}

bool is_found(const FoundCluster& cluster, const std::string& host_name) {
  return std::ranges::any_of(cluster.nodes, [&](const auto& each) { return each.talos.hostname == host_name; });
}

bool is_member(const FoundNode& node, const EtcdState& etcd) {
  return std::ranges::count(etcd.members, node.talos.hostname, &EtcdMember::node) != 0;
}

/// Whether this member may belong to a control plane that is just joining.
bool may_be_joining(const EtcdMember& member, const FoundCluster& cluster) {
  return member.node.empty() && std::ranges::any_of(cluster.nodes, [&](const FoundNode& node) {
           return node.role == Role::control_plane && !is_member(node, cluster.etcd);
         });
}

const Machine* machine_of(const KubernetesNode& node, const HostState& host) {
  const auto machine = std::ranges::find(host.machines, node.system_uuid, &Machine::bios_guid);
  return node.system_uuid.empty() || machine == host.machines.end() ? nullptr : &*machine;
}

/// Finds the member's VM through its Node. The member's address is no help: another machine may have it by now.
const Machine* machine_of(const EtcdMember& member, const FoundCluster& cluster, const HostState& host) {
  const KubernetesNode* node = node_of(member, cluster);
  return node == nullptr ? nullptr : machine_of(*node, host);
}

/// The names of the VMs that may belong to the cluster but did not say so.
std::vector<std::string> silent_machines(const FoundCluster& cluster, const HostState& host) {
  std::vector<std::string> silent;
  for (const Machine& machine : host.machines) {
    const bool has_told =
        std::ranges::any_of(cluster.nodes, [&](const FoundNode& node) { return node.machine.id == machine.id; });
    const bool may_be_of_it = machine.mark.cluster.empty() || machine.mark.cluster_id == cluster.id;
    if (!has_told && may_be_of_it) silent.push_back(printable(machine.name));
  }
  return silent;
}

/// Explains why the VM is an obstacle. `what` is its role in the cluster, and the command `removal` ends that role.
std::string about_machine(const Machine& machine, const FoundCluster& cluster, const std::string& what,
                          const std::string& removal) {
  const std::string name = printable(machine.name);
  if (!machine.mark.cluster.empty() && machine.mark.cluster_id != cluster.id) {
    return fmt::format(
        "{} still lists the VM {} as {}, but the VM's notes say that it belongs to the cluster {}. If the notes are "
        "right, run: {}. If they are wrong, clear them: Get-VM -Id {} | Set-VM -Notes ''",
        printable(cluster.name), name, what, machine.mark.cluster, removal, machine.id);
  }
  return fmt::format("the VM {} is {}, but its Talos did not answer: {}, then run tbx adopt again", name, what,
                     machine.power == Power::running ? "wait until it is up, or restart the VM" : "start the VM");
}

std::string on_no_machine_here(const std::string& what) {
  return fmt::format(
      "{} is running, but not in a VM on this computer, and tbx can't manage a cluster that spans several hosts: "
      "remove the node from the cluster (talosctl reset), or keep your scripts for this cluster",
      what);
}

std::string about_member(const EtcdMember& member, const FoundCluster& cluster, const HostState& host) {
  const std::string name = member.node.empty() ? "without a name" : printable(member.node);
  const std::string removal = "talosctl etcd remove-member " + member.id;
  if (const Machine* machine = machine_of(member, cluster, host)) {
    return about_machine(*machine, cluster, "the etcd member " + name, removal);
  }
  const Whereabouts where = whereabouts_of(member, cluster, host);
  if (where == Whereabouts::there) return on_no_machine_here("the etcd member " + name);
  const std::string fact = fmt::format("etcd has a member {} (ID {}), ", name, member.id);
  if (where == Whereabouts::unclear) {
    const std::vector<std::string> silent = silent_machines(cluster, host);
    return fmt::format("{}but no VM reports being this member. {}. If its VM is gone for good: {}", fact,
                       silent.empty() ? "If it is just joining, wait"
                                      : fmt::format("If it is one of the VMs that did not answer, start that VM: {}",
                                                    fmt::join(silent, ", ")),
                       removal);
  }
  if (!cluster.etcd.has_leader) {
    return fact +
           "but its VM is gone, and etcd can't remove a member without a quorum: restore etcd first, as Talos' "
           "documentation says under \"Disaster Recovery\"";
  }
  return where == Whereabouts::gone
             ? fact + "but its VM is gone: remove the member with the command above, then run tbx adopt again"
             : fact +
                   "but no VM on this computer matches it. If another computer runs it, tbx can't manage the cluster. "
                   "If not, remove the member with the command above, then run tbx adopt again";
}

/// Refuses a Node that no VM claims, because the file would omit it. Skips etcd members, which about_member() explains.
void judge_node(const KubernetesNode& node, const FoundCluster& cluster, const HostState& host,
                std::vector<Refusal>& refusals) {
  const bool is_told =
      is_found(cluster, node.name) || std::ranges::count(cluster.etcd.members, node.name, &EtcdMember::node) != 0;
  if (is_told || whereabouts_of(node, cluster, host) != Whereabouts::there) return;
  const std::string what = "the Node " + printable(node.name);
  const Machine* machine = machine_of(node, host);
  if (machine == nullptr) {
    refusals.push_back({"other-host", on_no_machine_here(what)});
    return;
  }
  const bool is_told_by_name = machine->mark.cluster.empty() && is_named_like_a_node(cluster.name, machine->name);
  if (is_told_by_name) return;  // judge_silent_machines() reports this VM
  refusals.push_back(
      {"silent-vm", about_machine(*machine, cluster, what, "kubectl delete node " + printable(node.name))});
}

}  // namespace

bool is_on_default_switch(const FoundCluster& cluster) {
  return std::ranges::all_of(
      cluster.nodes, [](const FoundNode& node) { return node.machine.switch_name == HypervSpec().switch_name; });
}

Whereabouts whereabouts_of(const KubernetesNode& node, const FoundCluster& cluster, const HostState& host) {
  if (node.ready || is_found(cluster, node.name) || machine_of(node, host) != nullptr) return Whereabouts::there;
  const bool is_told = !node.system_uuid.empty() && std::ranges::count(host.machines, "", &Machine::bios_guid) == 0;
  return is_told ? without_machine(cluster) : Whereabouts::unclear;
}

Whereabouts whereabouts_of(const EtcdMember& member, const FoundCluster& cluster, const HostState& host) {
  if (member.healthy || is_found(cluster, member.node) || machine_of(member, cluster, host) != nullptr) {
    return Whereabouts::there;
  }
  const KubernetesNode* node = node_of(member, cluster);
  const Whereabouts of_node = node == nullptr ? Whereabouts::unclear : whereabouts_of(*node, cluster, host);
  if (of_node != Whereabouts::unclear) return of_node;
  const bool is_clear = silent_machines(cluster, host).empty() && !may_be_joining(member, cluster);
  return is_clear ? without_machine(cluster) : Whereabouts::unclear;
}

std::vector<Refusal> refusals_for_lost_machines(const FoundCluster& cluster, const HostState& host) {
  std::vector<Refusal> refusals;
  for (const EtcdMember& member : cluster.etcd.members) {
    if (!is_found(cluster, member.node)) refusals.push_back({"etcd-member", about_member(member, cluster, host)});
  }
  for (const KubernetesNode& node : cluster.kubernetes.nodes) judge_node(node, cluster, host, refusals);
  return refusals;
}

}  // namespace tbx
