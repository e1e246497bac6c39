#include "engine/saved/other_steps.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "specs/base/described.h"
#include "specs/secrets/unknown_secret.h"

namespace tbx {
namespace {

template <class Kind>
bool is_kind(const Op& op) {
  return std::holds_alternative<Kind>(op);
}
/// Whether the op is harmless, and the need for it changes with each restart of the host.
bool is_passing(const Op& op) {
  return traits_of(op).is_wait() || is_kind<DownloadImage>(op) || is_kind<WriteTalosconfig>(op) ||
         is_kind<WriteKubeconfig>(op) || is_kind<ApplyAddressPool>(op) || is_kind<WriteHosts>(op);
}

struct LastingStep {
  const Action* action = nullptr;
  bool is_blocked = false;
};

std::map<std::string, LastingStep> lasting_steps(const Plan& plan) {
  std::map<std::string, LastingStep> steps;
  for (ActionId id = 0; id < plan.actions.size(); ++id) {
    const Action& action = plan.actions[id];
    if (is_passing(action.op)) continue;
    steps[id_of(action)] = {&action, std::ranges::binary_search(plan.blocked, id)};
  }
  return steps;
}

bool is_same_value(const Value& left, const Value& right) {
  if (left == right) return true;
  const auto parsed = [](const Value& value) { return nlohmann::json::parse(json_of(value), nullptr, false); };
  return is_same_as_known(parsed(left), parsed(right));
}

bool is_same_change(const Change& left, const Change& right) {
  return left.field == right.field && is_same_value(left.from, right.from) && is_same_value(left.to, right.to);
}

/// Says how the two steps differ. Empty if they do the same.
std::string difference(const LastingStep& saved, const LastingStep& now) {
  if (saved.action->impact != now.action->impact) {
    return fmt::format("would now have a different impact: {} instead of {}", enum_name(now.action->impact),
                       enum_name(saved.action->impact));
  }
  if (saved.is_blocked != now.is_blocked) {
    return now.is_blocked ? "would start in the saved plan, but now has to wait for a refused step"
                          : "was blocked by a refused step in the saved plan, but can start now";
  }
  if (std::ranges::equal(saved.action->changes, now.action->changes, is_same_change)) return {};
  return "would now make a different change than in the saved plan: " + now.action->reason;
}

}  // namespace

std::vector<OtherStep> other_steps(const Plan& saved, const Plan& now) {
  const std::map<std::string, LastingStep> before = lasting_steps(saved);
  const std::map<std::string, LastingStep> after = lasting_steps(now);
  std::vector<OtherStep> others;
  for (const auto& [id, step] : before) {
    const auto same = after.find(id);
    const std::string how =
        same == after.end() ? "is in the saved plan, but is no longer needed" : difference(step, same->second);
    if (!how.empty()) others.push_back({id, how});
  }
  for (const auto& [id, step] : after) {
    if (!before.contains(id)) others.push_back({id, "is not in the saved plan: " + step.action->reason});
  }
  std::ranges::sort(others, {}, &OtherStep::id);
  return others;
}

}  // namespace tbx
