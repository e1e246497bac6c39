// What has changed since a plan was saved, in words.
#pragma once

#include <string>
#include <vector>

#include "cli/session/session.h"
#include "engine/saved/saved_plan.h"

namespace tbx {

struct Moved {
  std::string what;  ///< "host.machines[lab-worker-01].power"
  std::string how;   ///< `was "running", is "off"`; of a secret only that it was changed, and where it is written
  ChangeKind kind = ChangeKind::other;
};

/// Compares the spec in the plan with the present one. `wanted`: the present one, masked by the key in `secrets_file`.
std::vector<Moved> moved_in_spec(const SavedPlan& saved, const SpecSources& sources, const ClusterSpec& wanted,
                                 const std::string& secrets_file);

/// Compares what the cluster consisted of when the plan was made with a new look: each change makes the plan void.
std::vector<Moved> moved_in_things(const SavedPlan& saved, const ClusterSpec& wanted, const Observed& found);

/// All that may explain why the same file leads to other steps now.
std::vector<Moved> moved_in_facts(const SavedPlan& saved, const ClusterSpec& wanted, const Observed& found);

/// A few lines for each change, and no more changes than fit on a screen.
std::string moved_text(const std::vector<Moved>& moved, const TextStyle& style);

}  // namespace tbx
