// Plans this host's access to the cluster.
#pragma once

#include "engine/plan/switch_move.h"
#include "engine/stages/planning.h"

namespace tbx {

/// Plans the cluster's own switch, if it has one. Returns the last step that must end before nodes can be made on the
/// switch and the host can reach them, or no step if everything exists. Without administrator rights, the step that
/// assigns the host's IP address is refused, and no step waits for it.
Step plan_own_switch(const Planning& planning, Step secrets);

/// Moves the nodes of a running cluster to the switch that the file wants, or records the refusal. All steps planned
/// later wait for the move. `seen` holds the facts before the move.
void plan_switch_move(const Planning& planning, const SwitchMove& move, const Observed& seen);

/// Deletes the cluster's own switch once no node needs it.
void delete_unused_switch(const Planning& planning);

/// Plans the talosconfig. Returns no step if the file exists and names the control planes.
Step plan_talosconfig(const Planning& planning, const Foundation& base, const Nodes& nodes);

/// Plans the kubeconfig after `api`, the wait for the API. Returns no step if the file exists and points to the API.
Step plan_kubeconfig(const Planning& planning, Step api, const Nodes& nodes);

}  // namespace tbx
