// What one look tells the watch: which things differ or are not well, and what could not be seen.
#pragma once

#include <string>
#include <vector>

#include <boost/describe.hpp>

#include "engine/plan/plan.h"
#include "engine/views/drift/drift.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// How bad it is, mildest first: only what grows worse is told again.
enum class Gravity { differs, not_ready, missing, refused };
BOOST_DESCRIBE_ENUM(Gravity, differs, not_ready, missing, refused)

/// A thing that is not as it should be. Its name is its identity: values and texts change from look to look.
struct Trouble {
  std::string thing = {};  ///< "ha-worker-02", "traefik"
  std::string text = {};   ///< "cpus is 4, should be 2"
  Gravity gravity = Gravity::differs;
  std::vector<System> systems = {};  ///< whose facts show it, sorted
  bool is_address = false;  ///< only addresses differ, as after each restart of the host: it is shown, and not told
  bool is_mended_by_apply = true;
  bool operator==(const Trouble&) const = default;
};

/// A system that did not answer.
struct SilentSystem {
  System system = System::hyperv;
  std::string reason = {};
  bool is_explained = false;  ///< by a node that is not well, which is told itself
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
  std::vector<std::string> unseen = {};  ///< things of which nobody can tell whether they are well
  std::vector<SilentSystem> silent = {};
};

/// Under which name the watch knows what differs: addresses of a cluster stand apart from all else that may be wrong
/// with it as a whole.
std::string thing_of(const DriftedField& field);

/// What a look is judged by.
struct LookedAt {
  const Overview& overview;  ///< by what was last applied
  const Plan& plan;          ///< for the file as it is now
  const Drift& drift;        ///< of the same plan
  const Observed& found;
  bool saw_live_objects = true;  ///< releases were compared with what lives
};

/// Whether somebody works on the cluster is the caller's to find out.
WatchLook watch_look(const LookedAt& at);

}  // namespace tbx
