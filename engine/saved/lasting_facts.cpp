#include "engine/saved/lasting_facts.h"

#include <algorithm>

#include "engine/facts/digest.h"
#include "engine/facts/machine_paths.h"
#include "engine/facts/ownership.h"

namespace tbx {
namespace {

/// Clears the parts that either look does not know. One look may have learned less, and unknown does not mean gone.
void forget_unknown(Observed& facts, const Observed& before, const Observed& now) {
  const auto forget = [](auto& part, Presence one, Presence other) {
    if (one == Presence::unknown || other == Presence::unknown) part = {};
  };
  forget(facts.host, before.host.presence, now.host.presence);
  forget(facts.talos, before.talos_presence, now.talos_presence);
  facts.talos_presence = Presence::unknown;
  // Skip nodes that report no version: the power state already covers a VM that is off, and a booting VM can't say yet.
  const auto tells = [](const Observed& look, const std::string& node) {
    const TalosNode* talos = talos_node(look, node);
    return talos != nullptr && talos->presence == Presence::present && !talos->version.empty();
  };
  std::erase_if(facts.talos, [&](const auto& node) { return !tells(before, node.first) || !tells(now, node.first); });
  forget(facts.etcd, before.etcd.presence, now.etcd.presence);
  forget(facts.kubernetes, before.kubernetes.presence, now.kubernetes.presence);
  forget(facts.helm, before.helm.presence, now.helm.presence);
}

HostState lasting(const HostState& host, const Ownership& ours) {
  HostState kept;
  kept.presence = host.presence;
  kept.switch_presence = host.switch_presence;
  for (const Machine& machine : host.machines) {
    if (!ours.is_ours(machine)) continue;
    kept.machines.push_back(machine);
    kept.machines.back().dhcp_address.clear();
  }
  std::ranges::copy_if(host.disks, std::back_inserter(kept.disks),
                       [&](const Disk& disk) { return ours.is_ours(disk); });
  return kept;
}

/// Returns the facts without addresses and other values that change with each restart.
Observed lasting(const ClusterSpec& wanted, const Observed& found) {
  Observed kept = found;
  kept.host = lasting(found.host, Ownership(wanted, found));
  for (auto& [name, node] : kept.talos) {
    node.boot_id.clear();
    node.addresses.clear();
  }
  for (EtcdMember& member : kept.etcd.members) member.leader = false;
  for (KubernetesNode& node : kept.kubernetes.nodes) node.internal_address.clear();
  for (Release& release : kept.helm.releases) release.ready = Presence::unknown;
  kept.kubernetes.address_pool.clear();
  kept.kubernetes.ingress_address.clear();
  kept.access = {};
  const CredentialState& credentials = found.credentials;
  kept.credentials = {};
  kept.credentials.secrets = credentials.secrets;
  kept.credentials.cluster_id = credentials.cluster_id;
  return without_machine_paths(std::move(kept));
}

/// Reduces the facts to the identity of each thing and the version that it runs.
Observed things_in(const Observed& found) {
  Observed things;
  for (const Machine& machine : found.host.machines) {
    Machine& thing = things.host.machines.emplace_back();
    thing.name = machine.name;
    thing.id = machine.id;
  }
  for (const auto& [name, node] : found.talos) {
    things.talos[name].version = node.version;
    things.talos[name].schematic = node.schematic;
  }
  for (const EtcdMember& member : found.etcd.members) {
    things.etcd.members.push_back({.id = member.id, .node = member.node});
  }
  things.kubernetes.version = found.kubernetes.version;
  for (const KubernetesNode& node : found.kubernetes.nodes) {
    KubernetesNode& thing = things.kubernetes.nodes.emplace_back();
    thing.name = node.name;
    thing.kubelet_version = node.kubelet_version;
  }
  things.credentials.cluster_id = found.credentials.cluster_id;
  return things;
}

struct BothLooks {
  Observed before;
  Observed now;
};

BothLooks lasting_of(const ClusterSpec& wanted, const Observed& before, const Observed& now) {
  BothLooks looks{lasting(wanted, before), lasting(wanted, now)};
  forget_unknown(looks.before, before, now);
  forget_unknown(looks.now, before, now);
  return looks;
}

}  // namespace

std::vector<Change> moved_things(const ClusterSpec& wanted, const Observed& before, const Observed& now) {
  const BothLooks looks = lasting_of(wanted, before, now);
  return differences(things_in(looks.before), things_in(looks.now));
}

std::vector<Change> moved_facts(const ClusterSpec& wanted, const Observed& before, const Observed& now) {
  const BothLooks looks = lasting_of(wanted, before, now);
  return differences(looks.before, looks.now);
}

}  // namespace tbx
