// The traits that all ops of one kind share. Each kind has one row in a table below the structs of its system.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>
#include <variant>

#include "engine/facts/observed_host.h"

namespace tbx {

/// The kind of thing that an op's target is.
enum class About { node, release, cluster };

/// The facts that an op's rules and effect depend on. Every `of_` value includes the host's facts. A wait observes its
/// own goal, so it needs only the addresses.
enum class Facts { no_facts, of_host, of_talos, of_kubernetes, of_talos_and_kubernetes, of_helm, of_access };

/// The kind of loss, permanent or temporary, that an op can cause.
enum class Risk {
  harmless,    ///< takes nothing away
  workload,    ///< takes away something that runs in the cluster
  member,      ///< takes away a node, and its etcd member if it is a control plane
  membership,  ///< takes nothing away, but concerns etcd's members
  leaving      ///< takes a member off etcd's list
};

/// Whether a safety rule checks the op first. An unguarded op destroys nothing and touches nothing that others own.
enum class Guard { guarded, unguarded };

/// The heading under which a plan shows the op.
enum class Phase {
  image_and_secrets,
  machines,
  talos,
  etcd_and_kubernetes,
  nodes,
  changes,
  upgrades,
  addons,
  routes_and_access,
  removal
};

enum class Verb { create, change, remove, wait };

struct OpTraits {
  std::string_view name;     ///< such as "create-machine": the op's name in JSON and its key in spec.deadlines
  int estimate_seconds = 0;  ///< the time on a laptop with an SSD; the schedule and the plan's total use it
  /// The default deadline. It is several times the estimate, since no laptop is idle. On ARM64, tbx triples it.
  int deadline_seconds = 0;
  int parallel_limit = 1;  ///< how many of this kind run at once
  About about = About::cluster;
  Facts facts = Facts::of_host;
  Risk risk = Risk::harmless;
  Guard guard = Guard::guarded;
  Phase phase = Phase::machines;
  Verb verb = Verb::change;
  System system = System::hyperv;

  /// Whether the op only waits for a condition and changes nothing.
  constexpr bool is_wait() const { return verb == Verb::wait; }
};

/// Lets the tables name the values of all columns without a prefix.
namespace op_columns {
using enum About;
using enum Facts;
using enum Guard;
using enum Phase;
using enum Risk;
using enum Verb;
}  // namespace op_columns

template <class Kind>
struct OpRow {
  OpTraits traits;
};

/// The arguments are the columns of OpTraits, in their order.
template <class Kind, class... Columns>
constexpr OpRow<Kind> row(Columns... columns) {
  static_assert(sizeof...(Columns) == 10, "each op sets all of its traits itself");
  return {{columns...}};
}

template <class... Kinds>
struct OpTable {
  using AnyKind = std::variant<Kinds...>;
  std::array<OpTraits, sizeof...(Kinds)> rows;
};

template <class... Kinds>
constexpr OpTable<Kinds...> op_table(System system, OpRow<Kinds>... rows) {
  OpTable<Kinds...> table{{rows.traits...}};
  for (OpTraits& traits : table.rows) traits.system = system;
  return table;
}

template <class... First, class... Second>
constexpr OpTable<First..., Second...> operator+(const OpTable<First...>& first, const OpTable<Second...>& second) {
  OpTable<First..., Second...> both;
  std::ranges::copy(second.rows, std::ranges::copy(first.rows, both.rows.begin()).out);
  return both;
}

}  // namespace tbx
