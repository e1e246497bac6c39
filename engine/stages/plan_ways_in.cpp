// Plans this host's access to the cluster: the cluster's own switch, the talosconfig and the kubeconfig.
#include "engine/stages/plan_ways_in.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/facts/own_switch.h"

namespace tbx {

namespace {

Step create_switch(const Planning& planning, const std::string& name, Step secrets) {
  CreateSwitch creation{planning.wanted.name, name};
  if (auto refusal = planning.builder.why_refused(creation)) {
    return planning.builder.refuse(std::move(creation), std::move(*refusal));
  }
  if (!planning.found.host.own_switch.name.empty()) {
    return {};
  }
  return planning.builder.add({std::move(creation),
                               fmt::format("the switch {} does not exist", name),
                               Impact::none,
                               {{"switch", Existence::absent, name}}},
                              {secrets});
}

/// On the cluster's own switch the nodes' addresses never change. Pre: the node's machine has an address.
const std::string& address_to_name(const Planning& planning, const NodePlan& node) {
  return planning.network.is_for_host ? planning.network.nodes.at(node.spec->name).address : node.machine->dhcp_address;
}

/// Orders `written` after the own switch, because the file's content depends on whether the host has an address there.
void await_host(const Planning& planning, Step written) {
  if (!planning.builder.is_refused(planning.own_switch)) {
    planning.builder.order(planning.own_switch, written);
  }
}

/// Addresses of the control planes that are known and don't change in this plan.
std::vector<std::string> reachable_addresses(const Planning& planning, const Nodes& nodes, bool& all_known) {
  std::vector<std::string> addresses;
  all_known = true;
  for (const NodePlan& node : nodes) {
    if (node.spec->role != Role::control_plane) {
      continue;
    }
    if (node.machine != nullptr && !node.running.exists() && !node.machine->dhcp_address.empty()) {
      addresses.push_back(address_to_name(planning, node));
    } else {
      all_known = false;
    }
  }
  std::ranges::sort(addresses);
  return addresses;
}

std::string joined(const std::vector<std::string>& values) { return fmt::format("{}", fmt::join(values, ", ")); }

struct Rewrite {
  std::string reason;
  Change change;
};

/// Says why a file is rewritten. `elsewhere` is the reason to give if the file points to another place than `moved`.
Rewrite why_rewritten(const std::string& file, bool is_there, bool names_the_place, std::string elsewhere,
                      Change moved) {
  if (!is_there) {
    moved.from = Existence::absent;
    return {file + " is absent", std::move(moved)};
  }
  if (!names_the_place) {
    return {std::move(elsewhere), std::move(moved)};
  }
  return {"the certificate in the " + file + " expires soon", {file + ".certificate", "expires soon", "new"}};
}

/// The API server's URL for the kubeconfig. Pre: the node's machine has an address.
std::string server_to_write(const Planning& planning, const NodePlan& node) {
  const std::string& address = planning.network.is_for_host ? planning.network.vip : node.machine->dhcp_address;
  return fmt::format("https://{}:6443", address);
}

/// Whether this control plane serves the API at its present address, and still will after this plan.
bool serves_at_its_address(const NodePlan& node) {
  return node.spec->role == Role::control_plane && node.machine != nullptr && !node.machine->dhcp_address.empty() &&
         node.boot != Boot::never && !node.is_replaced && has_config(node);
}

/// The control plane that the kubeconfig should point to, preferably one that stays up. Null if none is known yet.
const NodePlan* server_to_name(const Nodes& nodes) {
  const NodePlan* any = nullptr;
  for (const NodePlan& node : nodes) {
    if (serves_at_its_address(node) && !node.running.exists()) {
      return &node;
    }
    any = serves_at_its_address(node) && any == nullptr ? &node : any;
  }
  return any;
}

/// Adds a second card to a node that has only one. The node address stays on the first card.
Step add_network_card(const Planning& planning, const Machine& machine) {
  return planning.builder.add(
      {AddNetworkCard{machine.name, machine.id, mac_of_second_card(planning.wanted.name, machine.mark),
                      planning.wanted.hyperv.switch_name},
       fmt::format("{} needs a second network card, because its only one moves to the cluster's own switch",
                   machine.name),
       Impact::in_place,
       {{"networkCards", 1, 2}}},
      {planning.own_switch});
}

}  // namespace

void plan_switch_move(const Planning& planning, const SwitchMove& move, const Observed& seen) {
  PlanBuilder& builder = planning.builder;
  if (move.refusal) {
    builder.refuse(*move.step, *move.refusal);
    return;
  }
  std::vector<Step> before;
  for (const Machine& machine : seen.host.machines) {
    const bool has_one_card = machine.mark.own_mac.empty() && !machine.mark.bios_guid.empty();
    if (move.step->is_own && has_one_card && is_ours(machine.mark, planning.wanted, seen.credentials)) {
      before.push_back(add_network_card(planning, machine));
    }
  }
  const std::string& file_switch = planning.wanted.hyperv.switch_name;
  const std::string& from = move.step->is_own ? file_switch : seen.host.own_switch.name;
  const Step moved = builder.add(
      {*move.step,
       move.is_under_way
           ? fmt::format("so far only some nodes are on the switch {}, and the others can't reach them",
                         move.step->switch_name)
           : fmt::format("network.ownSwitch is {}, and the nodes are on the switch {}", move.step->is_own, from),
       Impact::disruptive,
       {{"switch", from, move.step->switch_name}}},
      {planning.own_switch});
  for (const Step step : before) {
    builder.order(step, moved);
  }
  builder.hold_rest(builder.add(
      {AwaitApi{planning.wanted.name}, "etcd needs some seconds to elect a leader on the new switch"}, {moved}));
}

void delete_unused_switch(const Planning& planning) {
  const OwnSwitch& own = planning.found.host.own_switch;
  DeleteSwitch deletion{planning.wanted.name, own.name};
  const bool is_needed = planning.network.has_own_switch || planning.wanted.network.has_own_switch;
  if (!is_needed && is_ours(own, planning.wanted, planning.found.credentials) &&
      !planning.builder.why_refused(deletion)) {
    planning.builder.add(
        {std::move(deletion), "network.ownSwitch is false", Impact::none, {{"switch", own.name, Existence::absent}}});
  }
}

Step plan_own_switch(const Planning& planning, Step secrets) {
  const NodeNetwork& network = planning.network;
  if (!network.has_own_switch) {
    return {};
  }
  const std::string name = own_switch_name(planning.wanted.name);
  const Step made = create_switch(planning, name, secrets);
  const auto there = parse_ipv4_network(planning.found.host.own_switch.subnet);
  const bool is_host_there = there && format_network(*there) == network.subnet;
  if (is_host_there || planning.builder.is_refused(made)) {
    return made;
  }
  SetHostAddress address{planning.wanted.name, name, network.host_address, network.prefix_length};
  if (auto refusal = planning.builder.why_refused(address)) {
    planning.builder.refuse(std::move(address), std::move(*refusal));
    return made;
  }
  const std::string wanted = fmt::format("{}/{}", network.host_address, network.prefix_length);
  return planning.builder.add({std::move(address),
                               fmt::format("the host has no address on the switch {}", name),
                               Impact::none,
                               {{"hostAddress", Existence::absent, wanted}}},
                              {made, secrets});
}

Step plan_talosconfig(const Planning& planning, const Foundation& base, const Nodes& nodes) {
  const CredentialState& credentials = planning.found.credentials;
  bool all_known = false;
  std::vector<std::string> wanted = reachable_addresses(planning, nodes, all_known);
  bool covers = std::ranges::includes(credentials.talosconfig_endpoints, wanted);
  // A new control plane adds an address; one that restarts mostly keeps its own.
  bool any_new = std::ranges::any_of(
      nodes, [](const NodePlan& node) { return node.spec->role == Role::control_plane && node.boot == Boot::blank; });
  bool fits = all_known ? credentials.talosconfig_endpoints == wanted : covers && !any_new;
  // Which control planes leave is decided only when etcd's members can be read.
  const bool is_unknown = planning.found.talos_presence == Presence::unknown || planning.phase == EtcdPhase::unknown;
  bool is_settled = fits || is_unknown;
  bool is_there = credentials.talosconfig == Presence::present;
  if (is_there && is_settled && !credentials.talosconfig_expires_soon) {
    return {};
  }
  Rewrite why =
      why_rewritten("talosconfig", is_there, is_settled, "talosconfig has outdated addresses of the control planes",
                    {"talosconfig.endpoints", joined(credentials.talosconfig_endpoints),
                     all_known ? joined(wanted) : "(the control planes' addresses)", ChangeKind::address});
  const Step written = planning.builder.add(
      {WriteTalosconfig{planning.wanted.name}, why.reason, Impact::none, {why.change}}, {base.secrets});
  await_host(planning, written);
  for (const NodePlan& node : nodes) {
    // The address may change when Talos has installed itself and restarts.
    if (node.spec->role == Role::control_plane) {
      planning.builder.order(node.talos_ready.exists() ? node.talos_ready : node.address, written);
    }
  }
  return written;
}

Step plan_kubeconfig(const Planning& planning, Step api, const Nodes& nodes) {
  const CredentialState& credentials = planning.found.credentials;
  bool fits = std::ranges::any_of(nodes, [&](const NodePlan& node) {
    return serves_at_its_address(node) && server_to_write(planning, node) == credentials.kubeconfig_server;
  });
  bool is_there = credentials.kubeconfig == Presence::present;
  const NodePlan* named = server_to_name(nodes);
  const bool is_settled = fits || named == nullptr;
  if (is_there && is_settled && !credentials.kubeconfig_expires_soon) {
    return {};
  }
  std::string server = named == nullptr ? "(the first control plane's address)" : server_to_write(planning, *named);
  Rewrite why = why_rewritten("kubeconfig", is_there, is_settled,
                              "kubeconfig points to a control plane that has moved or is going away",
                              {"kubeconfig.server", credentials.kubeconfig_server, server, ChangeKind::address});
  const Step written =
      planning.builder.add({WriteKubeconfig{planning.wanted.name, named == nullptr ? "" : named->spec->name},
                            why.reason,
                            Impact::none,
                            {why.change}},
                           {api});
  await_host(planning, written);
  return written;
}

}  // namespace tbx
