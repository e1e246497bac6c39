// The difference between wish and reality, as actions with their order. A value: rendering, checking and running are
// functions on it.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/facts/change.h"
#include "engine/facts/observed.h"
#include "engine/ops/op.h"
#include "engine/ops/purpose.h"
#include "specs/base/dag.h"

namespace tbx {

using ActionId = Vertex;  ///< an index into Plan::actions

/// What the user notices, mildest first.
enum class Impact { none, in_place, restart, disruptive, data_loss };
BOOST_DESCRIBE_ENUM(Impact, none, in_place, restart, disruptive, data_loss)

struct Action {
  Op op;
  std::string reason;  ///< the fact: "VM talos-hypv-worker-02 does not exist"
  Impact impact = Impact::none;
  std::vector<Change> changes;
  int turn = 1;  ///< 2 for the second time that this plan does it to the target, as an upgrade over two releases does
  bool operator==(const Action&) const = default;
};

/// "drain-node/talos-hypv-cp-01", and from the second turn on "drain-node/talos-hypv-cp-01#2". Unique in a plan.
std::string id_of(const Action& action);

/// The op's verb, except that an action which applies or writes something new counts as "create".
Verb verb_of(const Action& action);

/// What describe(op) says, without the target, for a line below a heading that names it: "create disk (20Gi)".
std::string title_without_target(const Op& op);

/// Wanted, but a safety rule said no. What would follow from it is in the plan and waits for it in vain.
struct Refused {
  Op op;
  std::string rule;    ///< "etcd-quorum"
  std::string reason;  ///< the facts, and what to do
  bool operator==(const Refused&) const = default;
};

struct Unknown {
  System system = System::hyperv;
  std::string reason;
  bool operator==(const Unknown&) const = default;
};

/// Otherwise than its chart says, and left so, because the file accepts it.
struct AcceptedDifference {
  std::string target;  ///< an addon
  Change change;       ///< from what it is to what its chart says
  std::string why;
  std::string until;  ///< the last day on which it is accepted; empty: it has no end
  bool operator==(const AcceptedDifference&) const = default;
};

struct Plan {
  std::string cluster;
  Purpose purpose = Purpose::converge;  ///< `sleep` also where a cluster is asleep, whatever was asked for
  std::vector<Action> actions;          ///< in an order that respects the dependencies
  Dag graph;                            ///< which action waits for which; it has one vertex for each action
  std::vector<Refused> refused;
  std::vector<Unknown> unknown;
  std::vector<ActionId> blocked;                  ///< sorted; actions that depend on a refused one and are not started
  std::vector<AcceptedDifference> accepted = {};  ///< no action changes them
  bool operator==(const Plan&) const = default;

  bool complete() const { return unknown.empty(); }
  /// Nothing to do, nothing refused, nothing unknown.
  bool converged() const { return actions.empty() && refused.empty() && unknown.empty(); }
  /// The cluster was stopped, and stays so until it is started again: whatever differs from its file is as it should
  /// be.
  bool is_of_sleeper() const { return purpose == Purpose::sleep && converged(); }
};

/// No I/O, no clock, no chance: the same input gives the same bytes. Secrets in both must already be masked.
Plan make_plan(const ClusterSpec& wanted, const Observed& found);

/// Nodes that are to be made anew although they are in order, and the VM ID that each has now: once a node has another
/// machine it was made anew.
using Replacements = std::map<std::string, std::string>;

/// The same with `tbx apply --replace`.
Plan make_plan_replacing(const ClusterSpec& wanted, const Observed& found, const Replacements& replacements);

/// Fetches once what new nodes need: the image that they boot, and their container images. Changes no machine.
Plan make_fetch_plan(const ClusterSpec& wanted, const Observed& found);

/// Takes everything away that is ours by its mark. Needs only what host and hosts file report.
Plan make_destroy_plan(const ClusterSpec& wanted, const Observed& found);

/// Marks the cluster as asleep, and shuts all its VMs down. Needs only what the host and Talos report.
Plan make_sleep_plan(const ClusterSpec& wanted, const Observed& found);

/// Takes that mark back, starts the VMs, and waits until the cluster works as before. What else the file wants is left
/// to an apply.
Plan make_wake_plan(const ClusterSpec& wanted, const Observed& found);

/// make_plan, make_destroy_plan, make_sleep_plan or make_wake_plan.
using Planner = std::function<Plan(const ClusterSpec&, const Observed&)>;

}  // namespace tbx
