// Deletes everything of the cluster. Needs only the host and the hosts file, so it works when the cluster is dead.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/facts/clusters_on_host.h"
#include "engine/facts/own_switch.h"
#include "engine/plan/plan_builder.h"
#include "engine/rules/host_rules.h"
#include "engine/rules/removal_rules.h"

namespace tbx {

namespace {

/// Nodes that the file protects, whether they exist or not, and existing ones that their mark protects.
std::set<std::string> protected_nodes(const Ownership& ours) {
  const ClusterSpec& wanted = ours.wanted();
  std::set<std::string> names(wanted.protected_nodes.begin(), wanted.protected_nodes.end());
  for (const NodeSpec& node : wanted.nodes) {
    if (is_protected(wanted, node.name)) names.insert(node.name);
  }
  for (const Machine& machine : ours.found().host.machines) {
    const bool is_kept = machine.mark.is_protected || is_protected(wanted, machine.name, machine.mark);
    if (is_kept && ours.is_ours(machine)) names.insert(machine.name);
  }
  for (const Disk& disk : ours.found().host.disks) {
    if (ours.is_ours(disk) && is_protected(ours, disk.node)) names.insert(disk.node);
  }
  return names;
}

bool refused_by_protection(PlanBuilder& builder) {
  const ClusterSpec& wanted = builder.ours().wanted();
  const std::set<std::string> names = protected_nodes(builder.ours());
  if (names.empty()) {
    return false;
  }
  // A node that the file does not name needs the most steps, so the message explains that one.
  const auto left_out =
      std::ranges::find_if(names, [&](const std::string& name) { return wanted_node(wanted, name) == nullptr; });
  const std::string& first = left_out == names.end() ? *names.begin() : *left_out;
  const std::string others = names.size() == 1 ? "" : fmt::format(" (and {} more)", names.size() - 1);
  builder.refuse(RemoveCredentials{wanted.name},
                 {"protected", fmt::format("{}{} {} protected, so nothing of the cluster is deleted. {}", first, others,
                                           names.size() == 1 ? "is" : "are", way_to_let_go(wanted, first))});
  return true;
}

bool are_hosts_ours(const Observed& found) {
  const std::string& id = found.access.hosts_cluster_id;
  const std::string& own = found.credentials.cluster_id;
  return !found.access.hosts.empty() && (id.empty() || own.empty() || id == own);
}

/// Without the secrets, tbx knows its own marks only by the cluster's name, and two clusters may have the same name.
bool refused_by_two_of_this_name(const ClusterSpec& wanted, const Observed& found, PlanBuilder& builder) {
  if (found.credentials.secrets == Presence::unknown && found.credentials.cluster_id.empty()) {
    builder.refuse(
        RemoveCredentials{wanted.name},
        {"not-ours", fmt::format("_out/{0}/secrets.yaml can't be read, and without it tbx can't tell this cluster from "
                                 "another one named {0}: restore the file from a copy. If this is the only cluster "
                                 "named {0}, you can also move the file away: then tbx finds the cluster by its name",
                                 wanted.name)});
    return true;
  }
  const Ownership& ours = builder.ours();
  std::set<std::string> cluster_ids;
  auto add = [&](const auto& each) {
    if (ours.is_ours(each)) {
      cluster_ids.insert(each.mark.cluster_id);
    }
  };
  std::ranges::for_each(found.host.machines, add);
  std::ranges::for_each(found.host.disks, add);
  if (are_hosts_ours(found)) {
    cluster_ids.insert(found.access.hosts_cluster_id);
  }
  cluster_ids.erase("");
  if (cluster_ids.size() < 2) {
    return false;
  }
  std::vector<std::string> clusters;
  for (const std::string& id : cluster_ids) {
    const std::vector<ClusterOnHost> hosted = clusters_named(found.host, wanted.name);
    const auto place = std::ranges::find(hosted, id, &ClusterOnHost::cluster_id);
    clusters.push_back(id + (place == hosted.end() ? "" : where_it_was_made(place->made_from)));
  }
  builder.refuse(
      RemoveCredentials{wanted.name},
      {"not-ours", fmt::format("this host has {0} clusters named {1} (IDs {2}), and tbx can't tell which one you mean, "
                               "because _out/{1} has no secrets.yaml. Copy the secrets.yaml of that cluster there, or "
                               "run tbx destroy in the folder where the cluster was made",
                               cluster_ids.size(), wanted.name, fmt::join(clusters, ", "))});
  return true;
}

/// The switch that belongs to the cluster alone. One to which somebody else's VM is connected stays, without a word: it
/// is in nobody's way.
Step delete_own_switch(const Observed& found, const std::vector<Step>& machines_gone, PlanBuilder& builder) {
  const ClusterSpec& wanted = builder.ours().wanted();
  DeleteSwitch deletion{wanted.name, found.host.own_switch.name};
  if (!is_ours(found.host.own_switch, wanted, found.credentials) || builder.why_refused(deletion)) {
    return {};
  }
  const Step deleted = builder.add({std::move(deletion),
                                    "the cluster is destroyed",
                                    Impact::none,
                                    {{"switch", found.host.own_switch.name, Existence::absent}}});
  for (const Step machine : machines_gone) {
    builder.order(machine, deleted);
  }
  return deleted;
}

Step delete_machine(const Machine& machine, PlanBuilder& builder) {
  const std::string reason = "the cluster is destroyed";
  Step stopped;
  // A VM that can't be deleted is not switched off either.
  if (machine.power != Power::off && !builder.why_refused(DeleteMachine{machine.name, machine.id})) {
    stopped = builder.add({StopMachine{machine.name, machine.id},
                           reason,
                           Impact::disruptive,
                           {{"power", "running", "off", ChangeKind::power}}});
  }
  return builder.add({DeleteMachine{machine.name, machine.id},
                      reason,
                      Impact::data_loss,
                      {{"machine", Existence::present, Existence::absent}}},
                     {stopped});
}

}  // namespace

Plan make_destroy_plan(const ClusterSpec& wanted, const Observed& found) {
  PlanBuilder builder(wanted, found, Purpose::destroy);
  if (found.host.presence != Presence::present) {
    builder.unknown(System::hyperv, found.host.reason);
  }
  if (found.access.presence != Presence::present) {
    builder.unknown(System::access, found.access.reason);
  }
  if (builder.knows_unknown() || refused_by_protection(builder) ||
      refused_by_two_of_this_name(wanted, found, builder)) {
    return std::move(builder).finish();
  }
  std::vector<Step> before_credentials;
  std::map<std::string, Step> machine_of;  // by VM ID
  for (const Machine& machine : found.host.machines) {
    if (builder.ours().is_ours(machine)) {
      before_credentials.push_back(machine_of[machine.id] = delete_machine(machine, builder));
    }
  }
  before_credentials.push_back(delete_own_switch(found, before_credentials, builder));
  for (const Disk& disk : found.host.disks) {
    if (builder.ours().is_ours(disk)) {
      auto machine = machine_of.find(disk.attached_to);
      before_credentials.push_back(builder.add({DeleteDisk{disk.node, disk.path},
                                                "the cluster is destroyed",
                                                Impact::data_loss,
                                                {{"disk", Existence::present, Existence::absent}}},
                                               {machine == machine_of.end() ? Step{} : machine->second}));
    }
  }
  if (are_hosts_ours(found)) {
    // The secrets tell whose lines these are, so the lines are removed before the secrets.
    before_credentials.push_back(
        builder.add({WriteHosts{wanted.name, {}},
                     "the cluster is destroyed",
                     Impact::none,
                     {{"hosts", fmt::format("{} lines", found.access.hosts.size()), Existence::absent}}}));
  }
  const CredentialState& credentials = found.credentials;
  if (credentials.secrets == Presence::present || credentials.talosconfig == Presence::present ||
      credentials.kubeconfig == Presence::present) {
    Step removed = builder.add({RemoveCredentials{wanted.name},
                                "the cluster is destroyed",
                                Impact::data_loss,
                                {{"credentials", Existence::present, Existence::absent}}});
    for (Step step : before_credentials) {
      builder.order(step, removed);
    }
  }
  return std::move(builder).finish();
}

}  // namespace tbx
