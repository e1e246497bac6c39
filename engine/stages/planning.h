// The stages of make_plan: what each is given, and what it returns for the next ones.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/facts/observed.h"
#include "engine/plan/plan_builder.h"
#include "engine/rules/bootstrap_rules.h"
#include "engine/rules/node_network.h"
#include "engine/stages/node_plan.h"
#include "engine/stages/planning_parts.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Finds a VM of this cluster that has run from a fresh copy of the disk image for minutes without getting an address.
/// Returns null if there is none, or if it is already known whether disk images boot on this host.
const Machine* find_silent_copy(const Observed& found, const Ownership& ours);

/// What each stage is given: the question, and the builder that takes the actions. What others need to know of its
/// steps a stage returns, or writes into the nodes.
struct Planning {
  const ClusterSpec& wanted;
  const Observed& found;
  const Ownership& ours;
  PlanBuilder& builder;
  NodeNetwork network;
  EtcdPhase phase = EtcdPhase::unknown;
  bool was_bootstrapped = false;                               ///< a mark of ours says so
  Step own_switch = {};                                        ///< see plan_own_switch()
  const Machine* silent_copy = find_silent_copy(found, ours);  ///< searched once, since every new node asks
  bool kubernetes_known() const { return found.kubernetes.presence != Presence::unknown; }
  bool talos_known() const { return found.talos_presence != Presence::unknown; }
};

using Nodes = std::vector<NodePlan>;  ///< as in the file

// The stages, in the order in which a cluster comes into being.
ReleaseWay choose_releases(const Planning& planning, const Nodes& nodes);
/// What a living cluster can't be changed in. Returns a refusal that keeps new nodes from being made, if there is one.
Step plan_limits(const Planning& planning, const Nodes& nodes);
Step plan_secrets(const Planning& planning);
Membership plan_membership(const Planning& planning, const Foundation& base, Nodes& nodes);
void plan_machines(const Planning& planning, Foundation& base, Membership& membership, Nodes& nodes);
void plan_talos(const Planning& planning, const Foundation& base, const Membership& membership, Nodes& nodes);
void plan_etcd(const Planning& planning, Membership& membership, Nodes& nodes);
ApiAccess plan_api(const Planning& planning, const Foundation& base, const Membership& membership, const Nodes& nodes);
AddonSteps plan_addon_releases(const Planning& planning, const ApiAccess& access);
void plan_nodes(const Planning& planning, const ApiAccess& access, const AddonSteps& addons, Nodes& nodes);
std::vector<HopPlan> plan_upgrades(const Planning& planning, const ReleaseWay& way, Membership& membership,
                                   const Nodes& nodes);
/// Configs that only a newer Talos takes: after the upgrade of their node.
void plan_late_configs(const Planning& planning, const Membership& membership, const std::vector<HopPlan>& hops,
                       const Nodes& nodes);
void plan_addon_readiness(const Planning& planning, const Nodes& nodes, AddonSteps& addons);
Step plan_address_pool(const Planning& planning, const AddonSteps& addons);
void plan_routes(const Planning& planning, const AddonSteps& addons, Step address_pool);
/// What the file protects is marked, and stays when the file no longer names it.
void plan_protection(const Planning& planning, const Nodes& nodes);
Removals plan_removals(const Planning& planning, Membership& membership);

/// All that has its turn.
struct Disruptions {
  const Nodes& nodes;
  const Membership& membership;
  const ApiAccess& access;
  const std::vector<HopPlan>& hops;
  const Removals& removals;
};
/// Last: who waits for whom among all that takes a node away for a while, or for good.
void plan_turns(const Planning& planning, const Disruptions& turns);

/// The addon that plays this role; null: none does.
const AddonSpec* addon_where(const Planning& planning, bool AddonSpec::*role);
/// None where nothing has to be done for this name.
Step step_of(const std::map<std::string, Step>& steps, const std::string& name);

/// `settled` once those that are to go have gone, as far as the rules let them go by what is planned so far.
EtcdState settled_when_left(const Planning& planning, const Membership& membership, const Nodes& nodes);

/// Why one of our VMs is deleted.
struct Removal {
  std::string reason;
  bool replaces_node = false;
};

struct RemovalSteps {
  Step begin;
  Step left;  ///< off etcd's list
  Step deleted;
  bool is_sick = false;  ///< its member is of no help to etcd
  bool is_idle = false;  ///< it is off, and no member of etcd
};

/// Lets one of our VMs leave etcd, drains, stops and deletes it with its Node; its disks are the caller's.
/// Pre: the file does not want it any more, its disk is gone, or it is to be made anew. Empty: a rule said no, or
/// something that a rule needs is not known; both are in the plan then.
std::optional<RemovalSteps> plan_machine_removal(const Planning& planning, Membership& membership,
                                                 const Machine& machine, const Removal& removal);

/// Takes a Node away that nothing stands behind any more; checked by its UUID.
Step plan_node_deletion(const Planning& planning, const KubernetesNode& node, const std::string& reason, Step after);

/// Saves etcd's data before `target` changes, where there is any to be saved.
Step plan_snapshot(const Planning& planning, const std::string& target, const std::string& reason);

/// Another member leads before this one restarts; none where it is the only voter, or no control plane.
Step plan_hand_over(const Planning& planning, const Membership& membership, const NodePlan& node,
                    const std::string& reason, Step after);

/// Takes a member off etcd's list without its doing: it is dead, or its machine is off. Changes `membership`.
Step plan_member_removal(const Planning& planning, Membership& membership, const EtcdMember& member,
                         const std::string& reason, Step after);

/// The step that took the member of a node without a machine off etcd's list; none: there was no such member.
Step member_removal_of(const Membership& membership, const std::string& node);

/// While Kubernetes or Talos can't be asked, nothing that runs is stopped: its pods could not be moved, or it would be
/// drained and then not stopped. The only control plane may be without Kubernetes, since what keeps the API from
/// answering may be its size.
bool may_be_stopped(const Planning& planning, const Nodes& nodes, const NodePlan& node);

/// Moves a node's pods before it is away for a while; none where no other node that is Ready takes them.
Step plan_drain(const Planning& planning, const Nodes& nodes, const NodePlan& node, const std::string& reason);

/// Whether the file asks for a change of an existing machine that needs it off, and that no rule refuses. Pre: it has a
/// disk.
bool is_to_be_off(const Planning& planning, const NodePlan& node);

/// An existing machine with its disk: as wanted in its sizes and settings, as far as the host can do it, and on.
void bring_into_shape(const Planning& planning, const Membership& membership, const Nodes& nodes, NodePlan& node);

/// The VM that a node without one gets.
CreateMachine creation_of(const Planning& planning, const Foundation& base, const NodePlan& node);

/// Its release is known, and it is not made anew.
bool runs(const NodePlan& node);

/// Its Talos can be asked.
bool answers(const NodePlan& node);

/// A drain needs the API, and a hop whose fit can't be judged is not made: what every node runs has to be known.
bool may_be_upgraded(const Planning& planning, const Membership& membership, const Nodes& nodes);

/// Known to run with a machine config, and its disk is there to hold it.
bool has_config(const NodePlan& node);

/// Null when there is none.
const EtcdMember* member_of(const EtcdState& etcd, const std::string& node);

}  // namespace tbx
