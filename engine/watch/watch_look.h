// What one look tells the watch: which things differ or are not well, and what could not be seen.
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

/// A thing that is not as it should be. Its name is its identity: values and texts change from look to look.
struct Trouble {
  std::string thing = {};  ///< "ha-worker-02", "traefik"
  std::string text = {};   ///< "cpus is 4, should be 2"
  Gravity gravity = Gravity::differs;
  std::vector<System> systems = {};  ///< the systems whose facts show the trouble, sorted
  bool is_address = false;  ///< only addresses differ, as after each restart of the host: it is shown, and not told
  bool is_mended_by_apply = true;
  bool operator==(const Trouble&) const = default;
};

/// A system that did not answer.
struct SilentSystem {
  System system = System::hyperv;
  std::string reason = {};
  bool is_explained = false;  ///< another problem, which is reported itself, explains the silence
  bool operator==(const SilentSystem&) const = default;
};

struct WatchLook {
  std::string cluster = {};
  std::string arguments = "cluster.yaml";  ///< by which every command finds the same cluster
  bool is_asleep = false;                  ///< `tbx stop` shut it down
  bool is_absent = false;                  ///< never made, or destroyed: it has no VM and no secrets
  bool is_busy = false;                    ///< somebody changes the cluster just now
  bool are_nodes_ready = true;
  std::vector<Trouble> troubles = {};
  std::vector<std::string> unseen = {};  ///< things whose health is not known
  std::vector<SilentSystem> silent = {};
};

/// The name under which the watch tracks a difference. All addresses share one name, apart from the cluster's other
/// differences.
std::string thing_of(const DriftedField& field);

/// The input of watch_look().
struct LookedAt {
  const Overview& overview;  ///< measured against the last applied file
  const Plan& plan;          ///< for the file as it is now
  const Drift& drift;        ///< the drift of `plan`
  const Observed& found;
  bool saw_live_objects = true;  ///< releases were compared with what lives
};

/// Leaves `is_busy` and `arguments` for the caller to set.
WatchLook watch_look(const LookedAt& at);

}  // namespace tbx
