// The result of one check of the watch: which things differ or are unhealthy, and which could not be checked. In the
// names of types and members, a "look" is such a check.
#pragma once

#include <string>
#include <vector>

#include <boost/describe.hpp>

#include "engine/plan/plan.h"
#include "engine/views/drift/drift.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// How bad a trouble is, mildest first. A trouble is reported again only if it gets worse.
enum class Gravity { differs, not_ready, missing, refused };
BOOST_DESCRIBE_ENUM(Gravity, differs, not_ready, missing, refused)

/// A thing that differs or is unhealthy. Only `thing` identifies a trouble: the other members can change between
/// checks.
struct Trouble {
  std::string thing = {};  ///< "ha-worker-02", "traefik"
  std::string text = {};   ///< "cpus is 4, should be 2"
  Gravity gravity = Gravity::differs;
  std::vector<System> systems = {};  ///< the systems whose facts show the trouble, sorted
  bool is_address = false;           ///< only addresses differ, as after each host restart; shown, but never reported
  bool is_mended_by_apply = true;
  bool operator==(const Trouble&) const = default;
};

/// A system that did not answer.
struct SilentSystem {
  System system = System::hyperv;
  std::string reason = {};
  bool is_explained = false;  ///< another trouble, which gets its own report, explains the silence
  bool operator==(const SilentSystem&) const = default;
};

struct WatchLook {
  std::string cluster = {};
  std::string arguments = "cluster.yaml";  ///< the command-line arguments that select this cluster
  bool is_asleep = false;                  ///< `tbx stop` shut the cluster down
  bool is_absent = false;                  ///< the cluster has no VM and no secrets: never made, or destroyed
  bool is_busy = false;                    ///< another process is changing the cluster
  bool are_nodes_ready = true;
  std::vector<Trouble> troubles = {};
  std::vector<std::string> unseen = {};  ///< things whose health is not known
  std::vector<SilentSystem> silent = {};
};

/// Returns the name under which the watch tracks a difference. All changed addresses share one name, so they are
/// tracked separately from the cluster's other differences.
std::string thing_of(const DriftedField& field);

/// The input of watch_look().
struct LookedAt {
  const Overview& overview;  ///< compares the cluster with the last applied file
  const Plan& plan;          ///< the plan for the current file
  const Drift& drift;        ///< the drift of `plan`
  const Observed& found;
  bool saw_live_objects = true;  ///< this check compared the releases with their live objects
};

/// Sums up one check. The caller must set `is_busy` and `arguments` in the result.
WatchLook watch_look(const LookedAt& at);

}  // namespace tbx
