#include "engine/views/explain/key_meanings.h"

#include <algorithm>

namespace tbx {
namespace {

using Ops = std::vector<std::string_view>;
using enum ChangeCost;

const Ops node_ops{"create-disk", "create-machine",     "start-machine", "await-address", "apply-config",
                   "await-talos", "await-etcd-member",  "await-node",    "drain-node",    "hand-over-leadership",
                   "leave-etcd",  "remove-etcd-member", "stop-machine",  "delete-node",   "delete-machine",
                   "delete-disk", "snapshot-etcd"};
const Ops release_ops{"apply-custom-resource-definitions", "install-release", "upgrade-release", "await-release"};
const Ops whole_addon_ops{"apply-namespace", "apply-custom-resource-definitions",
                          "install-release", "upgrade-release",
                          "unlock-release",  "uninstall-release",
                          "await-release",   "apply-address-pool"};
const Ops route_ops{"apply-route", "delete-route", "write-hosts", "await-route"};

constexpr std::string_view only_marks =
    "Nothing restarts. tbx records in each VM's notes whether the VM may be deleted.";
constexpr std::string_view each_key =
    "That depends on which key inside this one you change. To see the effect, run tbx explain with the full path of "
    "that key.";
constexpr std::string_view in_turn = "Each node in turn is drained, stopped, changed and started.";
constexpr std::string_view helm_upgrades = "Helm upgrades the release, and restarts the pods whose settings change.";
constexpr std::string_view patched =
    "Some fields need a restart: the plan then says so, and each node in turn is drained and restarted.";

/// Of the control plane and of each pool of workers alike.
std::vector<KeyMeaning> pool_keys(const std::string& pool) {
  const std::vector<RefusedAs> of_host{{"host-size", ""}, {"disk-unreadable", "resize-machine"}};
  return {
      {pool + ".count", replaces,
       "More: new nodes are created. Fewer: the nodes with the highest numbers are drained and deleted with their "
       "disks; control planes leave etcd first, one at a time. Refused: deleting the last control plane or a protected "
       "node.",
       node_ops},
      {pool + ".nodes", replaces, "Add a number to create a node. Remove a number to delete that node, with its disk.",
       node_ops},
      {pool + ".cpus", restart, in_turn, {"resize-machine", "create-machine"}, {"cpus", "machine"}, of_host},
      {pool + ".memory", restart, in_turn, {"resize-machine", "create-machine"}, {"memory", "machine"}, of_host},
      {pool + ".disk",
       restart,
       "Larger: each node in turn is drained, stopped and started. Smaller: refused by the safety rule disk-shrink.",
       {"create-disk", "grow-disk"},
       {},
       {{"disk-shrink", ""},
        {"disk-checkpoint", "grow-disk"},
        {"disk-elsewhere", "grow-disk"},
        {"disk-unreadable", "grow-disk"},
        {"needs-administrator", "grow-disk"}}},
      {pool + ".labels",
       in_place,
       "tbx removes labels that it set earlier and that are no longer in the file. All other labels stay.",
       {"label-node"},
       {"labels."}},
      {pool + ".taints",
       in_place,
       "NoExecute evicts running pods that don't tolerate the taint. The other effects leave running pods where they "
       "are.",
       {"label-node"},
       {"taints"}},
      {pool + ".patches", in_place, patched, {"apply-config"}},
      {pool + ".protect", in_place, only_marks, {"set-protection"}, {"protected"}},
  };
}

std::vector<KeyMeaning> top_keys() {
  return {
      {"apiVersion", nothing, "This key can't be changed: it has only one valid value so far."},
      {"kind", nothing, "This key can't be changed: it has only one valid value so far."},
      {"metadata.name", only_at_creation,
       "A cluster can't be renamed: tbx creates a new cluster with the new name, and leaves the old cluster as it is."},
      {"talos.version",
       restart,
       "Talos is upgraded node by node, control planes first, one minor release after the other. Refused: an older "
       "release, or one that does not support the running Kubernetes.",
       {"upgrade-talos", "download-image"},
       {},
       {{"version-skew", ""}, {"downgrade", "upgrade-talos"}}},
      {"talos.schematic",
       restart,
       "Each node in turn installs the same Talos release again, with the new schematic.",
       {"upgrade-talos", "download-image"}},
      {"talos.arch",
       only_at_creation,
       "The architecture decides which Talos image new nodes boot.",
       {"download-image"}},
      {"talos.boot", nothing, "Only affects nodes that are created later.", {"download-image", "create-disk"}},
      {"kubernetes.version",
       in_place,
       "Kubernetes is upgraded one minor release after the other, node by node. The control plane's pods and the "
       "kubelets restart, other pods keep running. Refused: an older release, or one that the cluster's Talos does not "
       "support.",
       {"upgrade-kubernetes"},
       {},
       {{"version-skew", ""}, {"downgrade", "upgrade-kubernetes"}}},
  };
}

std::vector<KeyMeaning> host_and_network_keys() {
  return {
      {"hyperv.via", nothing, "This key can't be changed: it has only one valid value so far."},
      {"hyperv.switch",
       refused,
       "The switch can only be chosen for a new cluster: tbx can't move VMs to another switch (safety rule "
       "no-change-yet).",
       {"create-machine", "configure-machine"},
       {"machine", "switch"},
       {{"no-change-yet", "start-machine"}, {"switch-missing", ""}}},
      {"hyperv.path",
       only_at_creation,
       "Existing VMs and disks stay where they are.",
       {"create-disk", "create-machine"}},
      {"hyperv.isoPath", nothing, "From then on tbx keeps Talos images in the new folder.", {"download-image"}},
      {"network.nodeSubnet",
       refused,
       "The subnet can only be chosen for a new cluster: nodes keep their addresses for life (safety rule "
       "node-subnet).",
       {"apply-config"},
       {"machine.network.", "machine.kubelet.nodeIP", "cluster.etcd.", "machineConfig"},
       {{"node-subnet", ""}, {"address-taken", ""}, {"addresses-exhausted", ""}}},
      {"network.ownSwitch",
       in_place,
       "With true, all nodes move to the cluster's own switch; with false, back to hyperv.switch. They keep running. "
       "Connections break off for some seconds. If there are several nodes, the pod network has to be Cilium.",
       {"create-switch", "set-host-address", "add-network-card", "connect-nodes", "delete-switch", "create-machine",
        "apply-config"},
       {"switch", "hostAddress", "networkCards", "machine.network.", "machineConfig"},
       {{"no-change-yet", "connect-nodes"},
        {"unfinished-change", "connect-nodes"},
        {"needs-administrator", "connect-nodes"},
        {"needs-administrator", "set-host-address"},
        {"not-ours", "create-switch"}}},
      {"network.podSubnet",
       refused,
       "The subnet can only be chosen for a new cluster: a change would cut pods off from one another (safety rule "
       "network-subnets).",
       {"apply-config"},
       {"cluster.network.podSubnets", "machineConfig"},
       {{"network-subnets", ""}}},
      {"network.serviceSubnet",
       refused,
       "The subnet can only be chosen for a new cluster: a change would make existing services unreachable (safety "
       "rule network-subnets).",
       {"apply-config"},
       {"cluster.network.serviceSubnets", "machineConfig"},
       {{"network-subnets", ""}}},
  };
}

std::vector<KeyMeaning> other_keys() {
  return {
      {"patches", in_place, patched, {"apply-config"}},
      {"protect", in_place, only_marks, {"set-protection"}, {"protected"}},
      {"protectNodes", in_place, only_marks, {"set-protection"}, {"protected"}},
      {"deadlines", nothing, "The next apply uses the new deadlines."},
      {"deadlines.*", nothing, "The next apply uses the new deadline."},
      {"accept", nothing, "If you remove an entry, the next apply sets the field back to what the chart says."},
      {"routes.*", in_place, "Only the route and its line in the hosts file change.", route_ops},
      {"routes.*.service", in_place, "After the next apply, the route points to the new service.", route_ops},
      {"routes.*.port", in_place, "After the next apply, the route points to the new port.", route_ops},
  };
}

std::vector<KeyMeaning> addon_keys() {
  return {
      {"addons.*", in_place,
       "An addon that is removed from the list is uninstalled. The cluster's network, Cilium, can't be removed (safety "
       "rule one-disruption).",
       whole_addon_ops},
      {"addons.*.name", replaces,
       "The release with the old name is uninstalled, and one with the new name is installed.", whole_addon_ops},
      {"addons.*.enabled", in_place, "false: the addon is uninstalled.", whole_addon_ops},
      {"addons.*.chart", in_place, helm_upgrades, release_ops, {"chart", "release"}},
      {"addons.*.repo",
       in_place,
       "tbx uses the new address at the next download of the chart.",
       release_ops,
       {"chart", "release"}},
      {"addons.*.version", in_place, helm_upgrades, release_ops, {"version", "release"}},
      {"addons.*.namespace",
       refused,
       "An installed addon stays in its namespace: Helm can't move a release (safety rule no-change-yet).",
       whole_addon_ops,
       {"release", "namespace"}},
      {"addons.*.podSecurity",
       in_place,
       "With privileged, tbx labels the addon's namespace, so that it accepts privileged pods. With baseline, tbx "
       "changes no label.",
       {"apply-namespace"},
       {"namespace"}},
      {"addons.*.values", in_place, helm_upgrades, release_ops, {"values.", "release"}},
      {"addons.*.valuesFile", in_place, helm_upgrades, release_ops, {"values.", "release"}},
      {"addons.*.after", nothing, "Only affects the order of steps in later plans."},
      {"addons.*.ready", nothing,
       "The next time tbx installs or upgrades this addon, it waits until these objects are ready."},
      {"addons.*.pool",
       in_place,
       "Services may get other addresses; tbx then updates the hosts file.",
       {"apply-address-pool"}},
  };
}

std::vector<KeyMeaning> all_keys() {
  std::vector<KeyMeaning> all = top_keys();
  const auto take_in = [&](std::vector<KeyMeaning> more) { std::ranges::move(more, std::back_inserter(all)); };
  take_in(host_and_network_keys());
  take_in(other_keys());
  take_in(pool_keys("controlPlane"));
  take_in(pool_keys("workers.*"));
  take_in({{"controlPlane", depends, each_key, node_ops},
           {"controlPlane.schedulable",
            in_place,
            "With true, Kubernetes also runs your pods on the control planes. With false, they get no new pods.",
            {"apply-config"},
            {"cluster.allowSchedulingOnControlPlanes", "machineConfig"}},
           {"workers", depends, each_key, node_ops},
           {"workers.*", depends, each_key, node_ops},
           {"workers.*.name", replaces,
            "New nodes are created under the new name, then the old nodes are deleted with their disks.", node_ops},
           {"workers.*.maxUnavailable", nothing,
            "Only affects later plans: how many nodes they change at the same time."}});
  for (const char* group : {"metadata", "talos", "kubernetes", "hyperv", "network"}) {
    all.push_back({group, depends, each_key});
  }
  all.push_back({"addons", depends, each_key, whole_addon_ops});
  all.push_back({"routes", depends, each_key, route_ops});
  take_in(addon_keys());
  return all;
}

std::vector<std::string_view> split(std::string_view key) {
  std::vector<std::string_view> parts;
  while (true) {
    const std::size_t dot = key.find('.');
    parts.push_back(key.substr(0, dot));
    if (dot == std::string_view::npos) return parts;
    key.remove_prefix(dot + 1);
  }
}

bool holds(std::string_view key, std::span<const std::string> names) {
  const std::vector<std::string_view> parts = split(key);
  if (parts.size() > names.size()) return false;
  return std::ranges::equal(parts, names.first(parts.size()),
                            [](std::string_view part, const std::string& name) { return part == "*" || part == name; });
}

}  // namespace

std::span<const KeyMeaning> key_meanings() {
  static const std::vector<KeyMeaning> all = all_keys();
  return all;
}

const KeyMeaning* meaning_of(std::span<const std::string> names) {
  const KeyMeaning* nearest = nullptr;
  for (const KeyMeaning& meaning : key_meanings()) {
    const bool is_nearer = nearest == nullptr || split(meaning.key).size() > split(nearest->key).size();
    if (is_nearer && holds(meaning.key, names)) nearest = &meaning;
  }
  return nearest;
}

std::string_view cost_text(ChangeCost cost) {
  switch (cost) {
    case nothing:
      return "no running node or pod is disturbed";
    case in_place:
      return "in place";
    case restart:
      return "restart";
    case replaces:
      return "creates or deletes";
    case only_at_creation:
      return "only at creation";
    case refused:
      return "refused";
    case depends:
      return "it depends";
  }
  return "";
}

}  // namespace tbx
