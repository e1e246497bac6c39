// From an op to what it does: the one place that tells waits from changes.
#include "providers/sim/systems/perform.h"

#include <type_traits>

#include "providers/sim/systems/waits.h"
#include "providers/sim/world/rules.h"
#include "specs/base/assertion.h"

namespace tbx::sim {

namespace {

template <class T>
constexpr bool is_wait = traits_of<std::remove_cvref_t<T>>().is_wait();

}  // namespace

Status perform(LiveWorld& live, const Op& op, const Setting& setting) {
  return std::visit(
      [&](const auto& each) -> Status {
        if constexpr (is_wait<decltype(each)>) {
          WaitState state = waiting(live.world, each, setting);
          return state.done ? Status{} : failure(ErrorKind::timed_out, state.what);
        } else {
          return effect(live, each, setting);
        }
      },
      op);
}

WaitState look_at_wait(const World& world, const Op& op, const Setting& setting) {
  return std::visit(
      [&](const auto& each) -> WaitState {
        if constexpr (is_wait<decltype(each)>) {
          return waiting(world, each, setting);
        } else {
          TBX_ASSERT(false, "only waits are waited for");
        }
      },
      op);
}

std::string known_cluster_id(const Setting& setting) {
  return setting.cluster_id ? *setting.cluster_id : setting.credentials.observe().cluster_id;
}

std::string our_machine_key(const World& world, const std::string& node, const Setting& setting) {
  std::string id = known_cluster_id(setting);
  for (std::string& key : machines_named(world, node)) {
    const Mark& mark = world.machines.at(key).mark;
    if (mark.cluster == setting.spec.name && (id.empty() || mark.cluster_id.empty() || mark.cluster_id == id)) {
      return std::move(key);
    }
  }
  return {};
}

}  // namespace tbx::sim
