// Tests which facts of a look may go into a public repository.
#include "engine/facts/shareable.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/facts/observed_json.h"
#include "engine/plan/plan.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

Machine machine_of(const std::string& name, const std::string& cluster) {
  Machine machine;
  machine.name = name;
  machine.id = "id-of-" + name;
  machine.mac = "02:aa:bb:cc:dd:ee";
  machine.addresses = {"172.28.0.77"};
  machine.mark.cluster = cluster;
  machine.mark.node_subnet = cluster.empty() ? "" : "10.77.7.0/24";
  return machine;
}

TEST(Shareable, ASharedSnapshotRedactsForeignVmsExceptWhatAPlanNeeds) {
  const ClusterSpec wanted = test::small_cluster(1, 2);
  Observed found = test::converged_world(wanted);
  test::lose_machine(found, "demo-worker-02", false);
  found.host.neighbours = {"172.28.0.9"};
  found.host.images.push_back("images-payroll-0a1b2c3d");
  const std::vector<Machine> others{machine_of("demo-worker-02", ""), machine_of("payroll-cp-01", "payroll"),
                                    machine_of("payroll-cp-02", "payroll"), machine_of("wills-windows", "")};
  found.host.machines.insert(found.host.machines.end(), others.begin(), others.end());
  std::ranges::sort(found.host.machines, {}, &Machine::name);

  const Observed shared = shareable(found, "demo");
  std::vector<std::string> names;
  for (const Machine& machine : shared.host.machines) names.push_back(machine.name);
  EXPECT_EQ(names, (std::vector<std::string>{"(another cluster)", "demo-cp-01", "demo-worker-01", "demo-worker-02"}));
  const std::string text = snapshot_to_json({"demo", shared});
  for (const char* part : {"payroll", "wills-windows", "172.28.0.77", "172.28.0.9", "02:aa:bb", "C:\\\\"}) {
    EXPECT_EQ(text.find(part), std::string::npos) << part;
  }

  const Plan plan = make_plan(wanted, found);
  ASSERT_EQ(plan.refused.size(), 1U) << "a stranger has the name of a node";
  EXPECT_EQ(make_plan(wanted, shared).refused, plan.refused);
  EXPECT_EQ(shareable(shared, "demo"), shared);
}

}  // namespace
}  // namespace tbx
