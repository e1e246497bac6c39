// Plans `tbx start`, which wakes a stopped cluster: it starts the VMs, and fits the access to them to the host's
// network. It never applies edits of the file.
#include <algorithm>

#include <fmt/format.h>

#include "engine/rules/etcd_quorum.h"
#include "engine/stages/plan_ways_in.h"
#include "engine/stages/planning.h"
#include "specs/base/described.h"
#include "specs/base/find_sorted.h"

namespace tbx {

namespace {

/// Returns the plan that an apply would run if the cluster were awake.
Plan plan_of_an_apply(const ClusterSpec& wanted, Observed found) {
  for (Machine& machine : found.host.machines) machine.mark.is_asleep = false;
  return make_plan(wanted, found);
}

NodeSpec spec_of(const Ownership& ours, const std::string& name) {
  if (const NodeSpec* node = wanted_node(ours.wanted(), name)) {
    return *node;
  }
  NodeSpec node;
  node.name = name;
  node.role = place_of(ours, name).role;
  return node;
}

class Waking {
 public:
  Waking(const ClusterSpec& wanted, const Observed& found, PlanBuilder& builder)
      : builder_(builder),
        found_(found),
        planning_{wanted,
                  found,
                  builder.ours(),
                  builder,
                  lay_out_node_network(builder.ours()),
                  etcd_phase(builder.ours()),
                  any_mark_bootstrapped(builder.ours())},
        apply_(plan_of_an_apply(wanted, found)) {}

  void plan() {
    mark_awake();
    gather_nodes();
    if (planning_.network.is_for_host) planning_.own_switch = plan_own_switch(planning_, {});
    refuse_lost_quorum();
    for (NodePlan& node : nodes_) {
      start(node);
      await_talos(node);
      await_member(node);
    }
    access_ = plan_api(planning_, {}, membership_, nodes_);
    for (NodePlan& node : nodes_) {
      await_node(node);
    }
    if (planning_.was_bootstrapped && !access_.api.exists() && !membership_.quorum_lost.exists()) {
      reach_services();
    }
  }

 private:
  void mark_awake() {
    if (is_asleep(planning_.ours)) {
      awake_ = builder_.add(
          {MarkAwake{planning_.wanted.name}, "its VMs start again", Impact::none, {{"state", "asleep", "awake"}}});
    }
  }

  /// Whether a start recreates a missing VM. It does only if the VM's disk survives and no download is needed.
  bool comes_back(const CreateMachine& creation) const {
    const Disk* disk = planning_.ours.disk(creation.target);
    const bool has_disk = disk != nullptr && disk->was_booted && planning_.ours.is_ours(*disk);
    const bool has_image = creation.image.empty() || std::ranges::binary_search(found_.host.images, creation.image);
    return has_disk && has_image && std::ranges::none_of(apply_.actions, [&](const Action& action) {
             return std::holds_alternative<DeleteDisk>(action.op) && target_of(action.op) == creation.target;
           });
  }

  /// Collects all VMs of the cluster, even those that the file no longer names. VMs without a disk are left to an
  /// apply. A VM that a killed start left half-made is completed.
  void gather_nodes() {
    for (const Machine& machine : found_.host.machines) {
      const bool is_whole =
          !machine.mark.bios_guid.empty() && disk_at(found_.host, machine.disk_path, machine.name) != nullptr;
      if (is_whole && planning_.ours.machine(machine.name) == &machine) {
        specs_.push_back(spec_of(planning_.ours, machine.name));
      }
    }
    for (ActionId id = 0; id < apply_.actions.size(); ++id) {
      const Action& action = apply_.actions[id];
      const auto* creation = std::get_if<CreateMachine>(&action.op);
      if (creation != nullptr && std::ranges::count(specs_, creation->target, &NodeSpec::name) == 0 &&
          comes_back(*creation) && !std::ranges::binary_search(apply_.blocked, id)) {
        specs_.push_back(spec_of(planning_.ours, creation->target));
        made_[creation->target] = builder_.add({action.op, action.reason, Impact::none, action.changes}, {awake_});
      }
    }
    std::ranges::stable_sort(specs_, {}, &NodeSpec::role);  // control planes first
    for (const NodeSpec& spec : specs_) {
      NodePlan node;
      node.spec = &spec;
      node.machine_made = step_of(made_, spec.name);
      node.machine = node.machine_made.exists() ? nullptr : planning_.ours.machine(spec.name);
      node.disk = planning_.ours.disk(spec.name);
      node.talos = talos_node(found_, spec.name);
      node.kubernetes = kubernetes_node(found_.kubernetes, spec.name);
      nodes_.push_back(node);
    }
  }

  /// Refuses to go on if etcd has lost its quorum. While etcd may still elect a leader, the plan is also incomplete.
  void refuse_lost_quorum() {
    const auto refused = std::ranges::find_if(apply_.refused, [](const Refused& each) {
      return std::holds_alternative<AwaitApi>(each.op) && each.rule == "etcd-quorum";
    });
    if (refused == apply_.refused.end()) {
      return;
    }
    membership_.quorum_lost = builder_.refuse(refused->op, {refused->rule, refused->reason});
    for (const Unknown& unknown : apply_.unknown) {
      if (unknown.system == System::talos) builder_.unknown(unknown.system, unknown.reason);
    }
  }

  /// Workers start after the control planes, which they ask for their pods.
  void start(NodePlan& node) {
    const std::string& name = node.spec->name;
    if (node.machine != nullptr && node.machine->power == Power::running) {
      return;
    }
    const std::string power = node.machine == nullptr ? "off" : enum_name(node.machine->power);
    node.boot = Boot::restarts;
    node.running = builder_.add({StartMachine{name, node.machine == nullptr ? "" : node.machine->id},
                                 fmt::format("VM {} is {}", name, power),
                                 Impact::none,
                                 {{"power", power, "running", ChangeKind::power}}},
                                {awake_, node.machine_made});
    for (const NodePlan& other : nodes_) {
      if (node.spec->role == Role::worker && other.spec->role == Role::control_plane) {
        builder_.order(other.running, node.running);
      }
    }
  }

  /// Waits for Talos on the node. A node that never had a config is up as soon as it answers.
  void await_talos(NodePlan& node) {
    const std::string& name = node.spec->name;
    if (!node.running.exists() && (node.talos == nullptr || node.talos->presence != Presence::present)) {
      builder_.unknown(System::talos, node.talos == nullptr || node.talos->reason.empty()
                                          ? fmt::format("{} does not answer", name)
                                          : node.talos->reason);
      return;
    }
    const bool is_silent = node.running.exists() || !answers(node);
    if (is_silent) {
      node.address = builder_.add({AwaitAddress{name}, fmt::format("{} starts", name)}, {node.running});
    }
    const bool has_config =
        is_silent ? node.disk != nullptr && node.disk->was_booted : node.talos->stage != TalosStage::maintenance;
    if (has_config && (is_silent || node.talos->stage != TalosStage::running)) {
      node.talos_ready = builder_.add({AwaitTalos{name}, fmt::format("{} starts", name)}, {node.address});
    }
  }

  void await_member(NodePlan& node) {
    const std::string& name = node.spec->name;
    const EtcdMember* member = member_of(found_.etcd, name);
    const bool may_be_one = member != nullptr || !tells_of_all_members(found_.etcd);
    const bool votes = member != nullptr && member->healthy && !member->learner;
    if (node.spec->role == Role::control_plane && planning_.was_bootstrapped && may_be_one &&
        !membership_.quorum_lost.exists() && (node.talos_ready.exists() || !votes)) {
      node.member = builder_.add({AwaitEtcdMember{name}, fmt::format("the etcd member on {} is starting again", name)},
                                 {node.talos_ready});
    }
  }

  void await_node(NodePlan& node) {
    const std::string& name = node.spec->name;
    const bool restarts = node.talos_ready.exists();
    const bool may_come =
        found_.kubernetes.presence == Presence::present ? node.kubernetes != nullptr : restarts && access_.api.exists();
    const bool is_ready = node.kubernetes != nullptr && node.kubernetes->ready;
    if (may_come && (restarts || !is_ready)) {
      node.ready =
          builder_.add({AwaitNode{name}, fmt::format("Node {} comes back", name)}, {node.talos_ready, access_.api});
    }
  }

  /// Restores the way to the dashboards: their pods, the address pool, the hosts file and the routes.
  void reach_services() {
    if (found_.kubernetes.presence != Presence::present) {
      return builder_.unknown(System::kubernetes, found_.kubernetes.reason);
    }
    if (found_.helm.presence == Presence::unknown) builder_.unknown(System::helm, found_.helm.reason);
    if (found_.access.presence == Presence::unknown) builder_.unknown(System::access, found_.access.reason);
    for (const AddonSpec& addon : planning_.wanted.addons) {
      await_release(addon);
    }
    // If the file names the address pool, only an apply changes it.
    const bool may_move = planning_.wanted.metallb_pool.empty() && !found_.kubernetes.address_pool.empty();
    const Step pool = may_move ? plan_address_pool(planning_, addons_) : Step{};
    const Step hosts = write_hosts(pool);
    for (const RouteSpec& route : planning_.wanted.routes) {
      await_route(route, hosts.exists() ? hosts : pool);
    }
  }

  bool leads_to_a_route(const AddonSpec& addon) const {
    return addon.is_load_balancer || addon.is_ingress ||
           std::ranges::find(planning_.wanted.routes, addon.name, &RouteSpec::addon) != planning_.wanted.routes.end();
  }

  void await_release(const AddonSpec& addon) {
    const Release* release = release_named(found_.helm, addon.name);
    if (release == nullptr || !release->ours || !leads_to_a_route(addon)) {
      return;
    }
    addons_.installed[addon.name] = {};
    if (release->ready == Presence::present) {
      return;
    }
    const Step ready = builder_.add({AwaitRelease{addon.name}, fmt::format("{} starts", addon.name)});
    for (const NodePlan& node : nodes_) {
      builder_.order(node.ready, ready);
    }
    addons_.ready[addon.name] = ready;
  }

  /// Updates the addresses of the names already in the hosts file. The step `pool` moves the pool, and the ingress with
  /// it.
  Step write_hosts(Step pool) {
    const std::string& address = found_.kubernetes.ingress_address;
    WriteHosts write{planning_.wanted.name, {}};
    std::vector<Change> changes;
    for (const HostsEntry& line : found_.access.hosts) {
      write.hosts.push_back(line.host);
      if (!address.empty() && line.address != address) {
        changes.push_back({"hosts." + line.host, line.address, address, ChangeKind::address});
      }
    }
    if (write.hosts.empty() || (changes.empty() && !pool.exists())) {
      return {};
    }
    return builder_.add(
        {std::move(write), "the IP address of the ingress controller may change", Impact::none, std::move(changes)},
        {pool});
  }

  void await_route(const RouteSpec& route, Step address) {
    const bool was_there = find_sorted(found_.access.hosts, &HostsEntry::host, route.host) != nullptr &&
                           (route.served_by_ingress_itself ||
                            find_sorted(found_.kubernetes.routes, &RouteState::host, route.host) != nullptr);
    const ProbeState* probe = find_sorted(found_.access.probes, &ProbeState::host, route.host);
    if (was_there && (probe == nullptr || !probe->answers || address.exists())) {
      builder_.add({AwaitRoute{route.host, route.path}, fmt::format("{} has to answer", route.host)},
                   {address, step_of(addons_.ready, route.addon)});
    }
  }

  PlanBuilder& builder_;
  const Observed& found_;
  Planning planning_;
  Plan apply_;
  Step awake_;
  std::vector<NodeSpec> specs_;
  Nodes nodes_;
  Membership membership_;
  ApiAccess access_;
  std::map<std::string, Step> made_;  ///< the steps that recreate missing VMs, by node
  AddonSteps addons_;                 ///< the steps of the addons that dashboards need
};

}  // namespace

Plan make_wake_plan(const ClusterSpec& wanted, const Observed& found) {
  PlanBuilder builder(wanted, found, Purpose::wake);
  if (foundations_known(wanted, found, builder) && !may_be_of_another_folder(found, builder)) {
    Waking(wanted, found, builder).plan();
  }
  return std::move(builder).finish();
}

}  // namespace tbx
