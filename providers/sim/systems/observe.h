// What each simulated system reports when it is looked at.
#pragma once

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "engine/facts/observed.h"
#include "engine/run/provider.h"
#include "providers/sim/world/live_world.h"
#include "providers/store/credentials.h"
#include "specs/cluster_spec.h"

namespace tbx::sim {

// Each fills in what `scope` covers and leaves the rest of `found` as it is.
void observe_host(const World& world, const ClusterSpec& spec, const Scope& scope, Observed& found);
void observe_talos(const World& world, const ClusterSpec& spec, const Scope& scope, Observed& found);
void observe_kubernetes(const World& world, const ClusterSpec& spec, const Scope& scope, Observed& found);
void observe_helm(const World& world, const ClusterSpec& spec, const Scope& scope, Observed& found);
void observe_access(const World& world, const ClusterSpec& spec, const Scope& scope, Observed& found);

/// Exchanges what is known under one name for how it is now. What lies behind it moves only where the number changes.
/// Pre: `all` is sorted by `name_of`.
template <class T>
void exchange(std::vector<T>& all, std::string T::*name_of, const std::string& name, std::vector<T> now) {
  auto known = std::ranges::equal_range(all, name, {}, name_of);
  if (known.size() == now.size()) {
    std::ranges::move(now, known.begin());
    return;
  }
  auto place = all.erase(known.begin(), known.end());
  all.insert(place, std::move_iterator(now.begin()), std::move_iterator(now.end()));
}

/// Nothing can be learned of this system: everything of it is unknown, for this reason.
void observe_nothing(System system, const std::string& reason, const ClusterSpec& spec, const Scope& scope,
                     Observed& found);

}  // namespace tbx::sim
