#include "engine/views/page/lanes.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include "engine/ops/op_traits.h"
#include "engine/views/plan/plan_outline.h"

namespace tbx {
namespace {

constexpr std::size_t most_alike = 8;  ///< if more nodes than this have the same steps, they share one lane

enum class Floor { cluster, nodes, releases, routes };

struct Place {
  Floor floor;
  std::string name;
  auto operator<=>(const Place&) const = default;
};

Place place_of(const LaneStep& step) {
  if (step.kind >= all_ops.rows.size()) return {Floor::cluster, "Cluster"};
  const OpTraits& traits = all_ops.rows.at(step.kind);
  if (traits.phase == Phase::routes_and_access) return {Floor::routes, "Routes"};
  if (traits.about == About::node) return {Floor::nodes, step.target};
  if (traits.about == About::release) return {Floor::releases, step.target};
  return {Floor::cluster, "Cluster"};
}

std::vector<std::size_t> kinds_in(const std::vector<LaneStep>& all, const std::vector<ActionId>& steps) {
  std::vector<std::size_t> kinds;
  for (const ActionId id : steps) kinds.push_back(all[id].kind);
  return kinds;
}

}  // namespace

std::vector<Lane> lanes_of(const Plan& plan, const Timeline& timeline) {
  std::vector<LaneStep> steps;
  for (ActionId id = 0; id < plan.actions.size(); ++id) {
    const Op& op = plan.actions[id].op;
    steps.push_back({op.index(), target_of(op), timeline.starts[id]});
  }
  return lanes_of(steps);
}

std::vector<Lane> lanes_of(const std::vector<LaneStep>& all) {
  std::map<Place, std::vector<ActionId>> by_place;
  for (ActionId id = 0; id < all.size(); ++id) by_place[place_of(all[id])].push_back(id);

  std::map<std::vector<std::size_t>, std::size_t> alike;
  for (const auto& [place, steps] : by_place) {
    if (place.floor == Floor::nodes) ++alike[kinds_in(all, steps)];
  }

  const auto time_of = [&](ActionId id) { return std::pair(all[id].start < 0, all[id].start); };
  std::vector<std::pair<Floor, Lane>> placed;
  std::map<std::vector<std::size_t>, std::size_t> shared;  // the values are indexes into `placed`
  for (auto& [place, steps] : by_place) {
    const auto kinds = kinds_in(all, steps);
    const bool is_shared = place.floor == Floor::nodes && alike[kinds] > most_alike;
    const auto lane = is_shared ? shared.try_emplace(kinds, placed.size()) : std::pair(shared.end(), true);
    if (lane.second) {
      placed.emplace_back(place.floor, Lane{place.name, is_shared ? alike[kinds] : 1, std::move(steps)});
    } else {
      auto& together = placed[lane.first->second].second.steps;
      together.insert(together.end(), steps.begin(), steps.end());
    }
  }
  // Lanes that start at about the same time are sorted by name.
  const auto about_when = [&](const Lane& lane) {
    constexpr double half_a_minute = 30;
    const auto [is_blocked, start] = time_of(lane.steps.front());
    return std::pair(is_blocked, std::floor(start / half_a_minute));
  };
  std::vector<Lane> lanes;
  for (auto& [floor, lane] : placed) std::ranges::stable_sort(lane.steps, {}, time_of);
  std::ranges::stable_sort(placed, [&](const auto& left, const auto& right) {
    const auto key = [&](const auto& each) { return std::tuple(each.first, about_when(each.second)); };
    if (key(left) != key(right)) return key(left) < key(right);
    return natural_less(left.second.name, right.second.name);
  });
  for (auto& [floor, lane] : placed) lanes.push_back(std::move(lane));
  return lanes;
}

std::vector<ChainStretch> chain_over(const std::vector<Lane>& lanes, const Timeline& timeline) {
  std::vector<std::size_t> lane_of(timeline.starts.size());
  for (std::size_t lane = 0; lane < lanes.size(); ++lane) {
    for (const ActionId id : lanes[lane].steps) lane_of[id] = lane;
  }
  std::vector<ChainStretch> stretches;
  for (const ActionId id : timeline.chain) {
    if (stretches.empty() || stretches.back().lane != lane_of[id]) {
      stretches.push_back({lane_of[id], timeline.starts[id], timeline.end_of(id)});
    }
    stretches.back().end = timeline.end_of(id);
  }
  return stretches;
}

}  // namespace tbx
