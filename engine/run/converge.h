// The whole loop: look, plan, execute, look again, until the plan is empty, stuck, or out of rounds.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "engine/run/execute.h"
#include "engine/run/exit_code.h"
#include "engine/run/provider.h"

namespace tbx {

/// Secrets of the spec turned into fingerprints. Asked anew before each plan: their key comes with the secrets.
using Mask = std::function<ClusterSpec(const ClusterSpec&)>;

/// What is already known to the caller: the plan that the user has seen, and the facts it was made from.
struct FirstPlan {
  Plan plan;
  Observed found;
};

struct ConvergeInput {
  const ClusterSpec& spec;  ///< with its secrets; providers are given this one
  std::span<Provider* const> providers;
  Runner& runner;
  Events& events;
  Mask mask;
  Planner planner;
  std::optional<FirstPlan> first = std::nullopt;
  ExecuteOptions options = {};
  int max_rounds = 20;
  int max_idle_rounds = 5;  ///< rounds in a row without progress while an outcome is unknown
  int max_blind_looks = 4;  ///< looks in a row, with pauses, while nothing can start and something is unknown
  /// Ends a look that runs; nothing starts after that, and the result is `interrupted`, with the plan and the facts
  /// from before that look. What runs already goes on: the runner stops it.
  std::stop_token stop = {};
};

struct NamedError {
  std::string id;  ///< "create-machine/talos-hypv-cp-01"
  Error error;
  bool was_started = true;  ///< false: a fact stayed unknown, so nothing was done
};

struct ConvergeResult {
  ExitCode exit_code = ExitCode::done;
  Plan plan;                           ///< the last one; empty when all is as wanted
  Observed found;                      ///< the last whole look
  std::vector<NamedError> errors;      ///< of the last round
  std::vector<Refused> refused;        ///< by the last plan, and on second looks of the last round
  std::vector<std::string> unsettled;  ///< with not_converged: the fields and actions that come back in every plan
  int rounds = 0;
  int retries = 0;            ///< attempts beyond the first within a round
  int failures_repeated = 0;  ///< actions that had failed, and were tried again by the next round
  double seconds = 0;
  double last_route_seconds = 0;  ///< from the beginning until the last route answered; 0: none was waited for
};

/// Pre: nothing runs in `runner`.
ConvergeResult converge(const ConvergeInput& input);

/// Whether two plans do the same, whatever their reasons say.
bool same_actions(const Plan& left, const Plan& right);

/// "label-node/w: labels/tier is null, wanted "web"", or the action with its reason when it has no fields.
std::vector<std::string> what_is_left(const Plan& plan);

}  // namespace tbx
