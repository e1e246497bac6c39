#include "engine/plan/graph.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <queue>

#include "specs/base/assertion.h"

namespace tbx {
namespace {

/// `order` lacks some actions. Each of these waits for another one of them, so a walk back along these waits ends in a
/// cycle.
Cycle find_cycle(std::size_t action_count, std::span<const Dependency> edges, std::span<const ActionId> order) {
  std::vector<bool> is_ordered(action_count, false);
  for (const ActionId action : order) is_ordered[action] = true;
  std::vector<ActionId> before(action_count, 0);
  for (const Dependency& edge : edges) {
    if (!is_ordered[edge.before]) before[edge.after] = edge.before;
  }
  auto action = static_cast<ActionId>(std::ranges::find(is_ordered, false) - is_ordered.begin());
  for (std::size_t step = 0; step < action_count; ++step) action = before[action];
  std::vector<ActionId> path{action};
  for (ActionId next = before[action]; next != action; next = before[next]) path.push_back(next);
  std::ranges::reverse(path);
  std::ranges::rotate(path, std::ranges::min_element(path));
  path.push_back(path.front());
  return {std::move(path)};
}

/// Without the actions that are part of a cycle, or wait for one.
std::vector<ActionId> order_of(const Dependants& dependants) {
  std::vector<std::size_t> waiting_on(dependants.action_count(), 0);
  for (const ActionId after : dependants.all()) ++waiting_on[after];
  std::priority_queue<ActionId, std::vector<ActionId>, std::greater<>> ready;
  for (ActionId action = 0; action < waiting_on.size(); ++action) {
    if (waiting_on[action] == 0) ready.push(action);
  }
  std::vector<ActionId> order;
  order.reserve(waiting_on.size());
  while (!ready.empty()) {
    const ActionId action = ready.top();
    ready.pop();
    order.push_back(action);
    for (const ActionId after : dependants.of(action)) {
      if (--waiting_on[after] == 0) ready.push(after);
    }
  }
  return order;
}

std::vector<double> remaining_in(const Dependants& dependants, std::span<const double> weights) {
  const std::vector<ActionId> order = order_of(dependants);
  TBX_ASSERT(order.size() == weights.size(), "the actions wait for one another in a circle, or have no durations");
  std::vector<double> remaining(weights.begin(), weights.end());
  for (auto action = order.rbegin(); action != order.rend(); ++action) {
    double longest = 0;
    for (const ActionId after : dependants.of(*action)) longest = std::max(longest, remaining[after]);
    remaining[*action] += longest;
  }
  return remaining;
}

/// Of two equally long the lower id.
struct Longer {
  const std::vector<double>& remaining;
  bool operator()(ActionId a, ActionId b) const {
    return remaining[a] != remaining[b] ? remaining[a] > remaining[b] : a < b;
  }
};

/// Finds the edges into one action that others imply: walks back from its nearest predecessor first, and what it meets
/// on the way needs no edge of its own.
class ImpliedEdges {
 public:
  ImpliedEdges(std::size_t action_count, std::span<const Dependency> edges)
      : edges_(edges), first_into_(action_count + 1), met_by_(action_count, nobody) {
    for (const Dependency& edge : edges) {
      TBX_ASSERT(edge.before < edge.after && edge.after < action_count,
                 "the actions of the plan are in the wrong order");
      ++first_into_[edge.after + 1];
    }
    for (std::size_t action = 0; action < action_count; ++action) {
      first_into_[action + 1] += first_into_[action];
    }
  }

  void append_needed(ActionId action, std::vector<Dependency>& needed) {
    std::span<const Dependency> into = edges_into(action);
    std::size_t kept_before = needed.size();
    for (auto edge = into.rbegin(); edge != into.rend(); ++edge) {
      if (met_by_[edge->before] == action) {
        continue;
      }
      needed.push_back(*edge);
      walk_back(edge->before, into.front().before, action);
    }
    std::reverse(needed.begin() + static_cast<std::ptrdiff_t>(kept_before), needed.end());
  }

 private:
  static constexpr ActionId nobody = static_cast<ActionId>(-1);

  std::span<const Dependency> edges_into(ActionId action) const {
    return edges_.subspan(first_into_[action], first_into_[action + 1] - first_into_[action]);
  }

  /// Nothing below `lowest` can be a predecessor in question.
  void walk_back(ActionId from, ActionId lowest, ActionId action) {
    met_by_[from] = action;
    open_.assign(1, from);
    while (!open_.empty()) {
      ActionId next = open_.back();
      open_.pop_back();
      for (const Dependency& edge : edges_into(next)) {
        if (edge.before >= lowest && met_by_[edge.before] != action) {
          met_by_[edge.before] = action;
          open_.push_back(edge.before);
        }
      }
    }
  }

  std::span<const Dependency> edges_;
  std::vector<std::size_t> first_into_;  ///< by action, into edges_; one more at the end
  std::vector<ActionId> met_by_;         ///< the action whose walk was here last
  std::vector<ActionId> open_;
};

}  // namespace

Dependants::Dependants(std::size_t action_count, std::span<const Dependency> edges)
    : first_(action_count + 1, 0), all_(edges.size()) {
  for (const Dependency& edge : edges) {
    TBX_ASSERT(edge.before < action_count && edge.after < action_count,
               "a dependency names an action that the plan does not have");
    ++first_[edge.before + 1];
  }
  std::partial_sum(first_.begin(), first_.end(), first_.begin());
  std::vector<std::size_t> place = first_;
  for (const Dependency& edge : edges) all_[place[edge.before]++] = edge.after;
}

std::string to_string(const Cycle& cycle, std::span<const std::string> names) {
  std::string text;
  for (ActionId action : cycle.path) {
    text += (text.empty() ? "" : " -> ") + names[action];
  }
  return text;
}

std::variant<std::vector<ActionId>, Cycle> run_order(std::size_t action_count, std::span<const Dependency> edges) {
  std::vector<ActionId> order = order_of(Dependants(action_count, edges));
  if (order.size() == action_count) {
    return order;
  }
  return find_cycle(action_count, edges, order);
}

std::vector<double> longest_remaining_path(std::size_t action_count, std::span<const Dependency> edges,
                                           std::span<const double> weights) {
  return remaining_in(Dependants(action_count, edges), weights);
}

std::vector<Dependency> without_implied(std::size_t action_count, std::span<const Dependency> edges) {
  ImpliedEdges implied(action_count, edges);
  std::vector<Dependency> needed;
  for (ActionId action = 0; action < action_count; ++action) {
    implied.append_needed(action, needed);
  }
  return needed;
}

std::vector<ActionId> longest_chain(std::size_t action_count, std::span<const Dependency> edges,
                                    std::span<const double> weights) {
  if (action_count == 0) {
    return {};
  }
  const Dependants dependants(action_count, edges);
  const std::vector<double> remaining = remaining_in(dependants, weights);
  const Longer longer{remaining};
  ActionId action = 0;
  for (ActionId other = 1; other < action_count; ++other) {
    action = longer(other, action) ? other : action;
  }
  std::vector<ActionId> chain{action};
  while (!dependants.of(action).empty()) {
    action = *std::ranges::min_element(dependants.of(action), longer);
    chain.push_back(action);
  }
  return chain;
}

}  // namespace tbx
