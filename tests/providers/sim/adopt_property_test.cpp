// Adopts clusters and gives them back, with faults, kills and changes of mind in between. Neither the cluster nor
// anybody else's VM is affected.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <fmt/format.h>

#include "engine/adopt/adoption.h"
#include "engine/adopt/take_over.h"
#include "engine/run/look.h"
#include "providers/sim/systems/script_made.h"
#include "specs/load/load.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/property.h"
#include "tests/support/worlds/any_world.h"

namespace tbx::test {
namespace {

sim::Faults any_faults() {
  const auto rate = [] { return one_in(2) ? 0 : pick(1, 40) / 100.0; };
  return {.fails_before = rate(), .fails_after = rate(), .observe_fails = rate(), .tbx_dies = rate()};
}

/// May add a worker or swap one for another, and may choose another Talos image.
void change_wishes(ClusterSpec& spec) {
  if (one_in(2)) spec.schematic = std::string(64, 'a');
  if (spec.nodes.back().role != Role::worker) return;
  NodeSpec added = spec.nodes.back();
  added.name = fmt::format("lab-worker-{:02}", ++added.number);
  if (one_in(2)) spec.nodes.pop_back();
  spec.nodes.push_back(std::move(added));
}

/// A script-made cluster, with the file and the first plan that tbx adopt makes for it.
struct Adopted {
  explicit Adopted(const std::string& words)
      : lab(ClusterSpec(), {.seed = static_cast<std::uint64_t>(pick(1, 1'000'000))}) {
    lab.world("script-made lab " + words);
    lab.world("foreign-machine build-server");
    host = lab.look().host;
    cluster = sim::find_script_clusters(lab.state(), host).clusters.at(0);
    const Adoption adoption = adoption_of(cluster, host);
    RC_ASSERT(adoption.obstacles.empty());
    promised = *adoption.first_plan;
    lab.spec = *load_cluster_spec(adoption.file, {"cluster.yaml"}).spec;
    RC_ASSERT(sim::save_script_cluster(lab.state(), cluster, lab.folder / "_out").has_value());
  }

  /// Runs once with these faults. The run may succeed, fail or be killed.
  ExitCode run(const Planner& planner, const sim::Faults& faults) {
    auto all = lab.providers();
    const std::vector<Provider*> host_alone{all.front()};
    sim::SimRunner runner(lab.simulation, lab.spec);
    NoEvents silence;
    lab.simulation.set_faults(faults);
    ExitCode exit = ExitCode::interrupted;
    try {
      exit = converge({.spec = lab.spec,
                       .providers = host_alone,
                       .runner = runner,
                       .events = silence,
                       .mask = [](const ClusterSpec& spec) { return spec; },
                       .planner = planner})
                 .exit_code;
    } catch (const sim::TbxKilled&) {
      // The next run continues the work.
    }
    lab.simulation.stop_faults();
    return exit;
  }

  /// Changes the adopted cluster: first with faults and kills, then without.
  void live_on() {
    lab.spec.is_protected = false;
    for (NodeSpec& node : lab.spec.nodes) node.is_protected = false;
    RC_ASSERT(lab.converge().exit_code == ExitCode::done);
    lab.checkers.begin_next_run();
    change_wishes(lab.spec);
    lab.simulation.set_faults(any_faults());
    try {
      lab.converge();
    } catch (const sim::TbxKilled&) {
      // The next run continues the work.
    }
    lab.simulation.stop_faults();
    for (int tries = 0; tries < 3 && !lab.plan().converged(); ++tries) lab.converge();
    RC_ASSERT(lab.plan().converged());
  }

  Planner taking_over() const {
    return [adoptions = adoptions_of(cluster, lab.spec)](const ClusterSpec& wanted, const Observed& found) {
      return make_adoption_plan(adoptions, wanted, found);
    };
  }

  SimLab lab;
  HostState host;
  FoundCluster cluster;
  Plan promised;
};

/// Returns random arguments for script-made: VM names as people choose them, and a way to reach the dashboards.
std::string any_way() {
  const std::vector<std::string> control_planes{"1", "3", "master", "talos-cp-1,K8S.Two,talos-cp-3"};
  const std::vector<std::string> workers{"0", "1", "2", "k8s-worker-a,k8s-worker-b", "node7,lab-worker-01"};
  const std::vector<std::string> others{"", " --cilium", " --cilium --traefik", " --node-port"};
  const auto any = [](const auto& words) {
    return words[static_cast<std::size_t>(pick(0, static_cast<int>(words.size()) - 1))];
  };
  return fmt::format("control-planes={} workers={}{}", any(control_planes), any(workers), any(others));
}

TBX_PROPERTY(Adoptions, InterruptedAdoptionsResumeAndLeadToThePreviewedPlan, 100, ()) {
  Adopted adopted(any_way());
  for (int tries = pick(0, 4); tries > 0; --tries) {
    adopted.run(one_in(3) ? Planner(make_release_plan) : adopted.taking_over(), any_faults());
  }
  if (one_in(3)) {
    RC_ASSERT(adopted.run(make_release_plan, {}) == ExitCode::done);
    RC_ASSERT(adopted.lab.look().host == adopted.host);
  }
  RC_ASSERT(adopted.run(adopted.taking_over(), {}) == ExitCode::done);
  RC_ASSERT(same_actions(adopted.lab.plan(), adopted.promised));
  RC_ASSERT(adopted.lab.converge().exit_code == ExitCode::done);
  RC_ASSERT(adopted.lab.plan().converged());
  adopted.live_on();
  const std::vector<sim::Violation>& violations = adopted.lab.checkers.violations();
  RC_ASSERT((violations.empty() ? "" : violations.front().rule + ": " + violations.front().what) == "");
}

TEST(Adoptions, AdoptingAJustCreatedSimulatedClusterLeadsToThePreviewedPlan) {
  SimLab lab{ClusterSpec()};
  lab.world("script-made lab workers=0");
  const HostState host = lab.look().host;
  const FoundCluster cluster = sim::find_script_clusters(lab.state(), host).clusters.at(0);
  const Adoption adoption = adoption_of(cluster, host);
  lab.spec = *load_cluster_spec(adoption.file, {"cluster.yaml"}).spec;
  ASSERT_TRUE(sim::save_script_cluster(lab.state(), cluster, lab.folder / "_out"));
  const AdoptMachine op = adoptions_of(cluster, lab.spec).at(0);
  constexpr double killed_at = 0.5;  // tbx is killed, but the VM's notes are still written
  ASSERT_TRUE(lab.simulation.go_on_and_complete(killed_at, op, {lab.spec, lab.simulation.credentials()}));
  EXPECT_EQ(kinds_of(lab.plan()), kinds_of(*adoption.first_plan)) << "its API has answered for long";
}

}  // namespace
}  // namespace tbx::test
