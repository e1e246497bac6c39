// A cluster's state as data. The status, the page, the metrics and the watch all show it, so they never disagree.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <boost/describe.hpp>

#include "engine/facts/observed.h"
#include "engine/plan/plan.h"
#include "specs/cluster_spec.h"

namespace tbx {

enum class Life { absent, running, asleep, unknown };  ///< the state of the cluster as a whole
BOOST_DESCRIBE_ENUM(Life, absent, running, asleep, unknown)

enum class Readiness { ready, not_ready, unknown };
BOOST_DESCRIBE_ENUM(Readiness, ready, not_ready, unknown)

enum class ThingKind { node, addon, route };
BOOST_DESCRIBE_ENUM(ThingKind, node, addon, route)

/// A node, an addon or a route that is named in the file, exists in the cluster, or both.
struct ThingOverview {
  ThingKind kind = ThingKind::node;
  std::string name;
  Readiness state = Readiness::unknown;
  std::string reason = {};        ///< briefly, why `state` is not_ready or unknown; empty if it is ready
  bool is_wanted = true;          ///< the file names this thing
  bool is_there = false;          ///< its VM, release or route exists
  std::string version;            ///< the running version of Talos or of the chart; empty if not known
  std::string address;            ///< a node's address as seen from the host, or a route's URL
  std::string role;               ///< a node's role: "control-plane" or "worker"
  std::string pool;               ///< a node's pool; empty if the node is in no pool
  int cpus = 0;                   ///< set only for a node
  std::int64_t memory_bytes = 0;  ///< set only for a node
  bool is_running = false;        ///< the node's VM is running
  bool is_cordoned = false;       ///< Kubernetes starts no new pods on the node

  // The JSON document does not have the members below.
  bool is_control_plane = false;
  std::string label = {};           ///< the state as `tbx status` prints it; empty if Kubernetes lacks the node
  std::optional<Power> power = {};  ///< the power state of a node's VM; empty if no VM was found
  std::string vm_name = {};         ///< the name of a node's VM, if it differs from the node's name
  bool operator==(const ThingOverview&) const = default;

  /// True if the thing needs no attention. A cordoned node is ready, but not well.
  bool is_well() const { return state == Readiness::ready && !is_cordoned; }
};
BOOST_DESCRIBE_STRUCT(ThingOverview, (),
                      (kind, name, state, reason, is_wanted, is_there, version, address, role, pool, cpus, memory_bytes,
                       is_running, is_cordoned))

/// The heading of the group that a node belongs to: "Control plane", "Workers: gpu", "Not in the file".
std::string group_title(const ThingOverview& node);

struct SystemOverview {
  System system = System::hyperv;
  bool is_observable = false;
  std::string reason;  ///< why the system could not be checked
  bool operator==(const SystemOverview&) const = default;
};
BOOST_DESCRIBE_STRUCT(SystemOverview, (), (system, is_observable, reason))

struct EtcdOverview {
  int members = 0;
  int healthy = 0;
  int failures_tolerated = 0;
  std::string text;  ///< "3 members, 3 healthy, tolerates 1 failure", or why nothing is known
  bool operator==(const EtcdOverview&) const = default;
};
BOOST_DESCRIBE_STRUCT(EtcdOverview, (), (members, healthy, failures_tolerated, text))

struct Overview {
  std::string cluster;
  Life life = Life::unknown;
  std::string sentence;  ///< the headline: "lab runs. worker-02 is not Ready."
  std::string talos_version;
  std::string kubernetes_version;
  EtcdOverview etcd;
  std::vector<SystemOverview> systems;  ///< all five systems, in the order in which tbx checks them
  std::vector<ThingOverview> things;    ///< nodes by pool, then addons, then routes, each in the order of the file
  bool is_down = false;                 ///< the cluster can't run anything: etcd is down, or no node is Ready
  std::int64_t host_memory_bytes = 0;   ///< the host's total memory; 0 if not known
  bool operator==(const Overview&) const = default;
};
BOOST_DESCRIBE_STRUCT(Overview, (),
                      (cluster, life, sentence, talos_version, kubernetes_version, etcd, systems, things, is_down,
                       host_memory_bytes))

/// Builds the overview. `plan` must have been made from `wanted` and `found`. Pure.
Overview overview_of(const ClusterSpec& wanted, const Observed& found, const Plan& plan);

}  // namespace tbx
