// How long a plan takes by its estimates; declared in schedule.h.
#include <algorithm>
#include <array>
#include <queue>

#include "engine/plan/schedule.h"
#include "engine/plan/timeline.h"

namespace tbx {
double simulated_makespan(const Plan& plan, int parallel, const HostTimes& times) {
  return timeline_of(plan, parallel, times).total_seconds;
}

double makespan_lower_bound(const Plan& plan) {
  std::vector<double> seconds = estimated_seconds(plan);
  for (const ActionId blocked : plan.blocked) seconds[blocked] = 0;
  double bound = 0;
  for (const double path : plan.graph.longest_paths(seconds)) {
    bound = std::max(bound, path);
  }
  std::vector<double> of_kind(std::variant_size_v<AnyOp>, 0);
  std::array<double, 5> of_system{};
  for (std::size_t i = 0; i < seconds.size(); ++i) {
    const Op& op = plan.actions[i].op;
    double& kind = of_kind[op.index()];
    double& system = of_system[static_cast<std::size_t>(traits_of(op).system)];
    kind += seconds[i];
    system += seconds[i];
    bound = std::max({bound, kind / traits_of(op).parallel_limit, system / parallel_limit(traits_of(op).system)});
  }
  return bound;
}

}  // namespace tbx
