// Tests that a node's role comes from its mark, not its name. Nodes that tbx did not name may have any name.
#include <algorithm>
#include <functional>
#include <regex>

#include <gtest/gtest.h>

#include "engine/facts/observed_json.h"
#include "engine/plan/plan_json.h"
#include "engine/rules/policy.h"
#include "tests/support/property.h"
#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/any_world.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

using Lines = std::vector<std::string>;

/// Renames a control plane throughout the facts, and records its role in its marks.
Observed with_name(const Observed& found, const std::string& node, const std::string& name) {
  const std::string text = std::regex_replace(snapshot_to_json({"demo", found}), std::regex(node + "\\b"), name);
  Observed renamed = snapshot_from_json(text, "")->observed;
  const auto tell_role = [&](Mark& mark) {
    if (mark.node != name) return;
    mark.role = RoleMark::control_plane;
    mark.pool = "control-plane";
  };
  std::ranges::for_each(renamed.host.machines, tell_role, &Machine::mark);
  std::ranges::for_each(renamed.host.disks, tell_role, &Disk::mark);
  std::ranges::stable_sort(renamed.host.machines, {}, &Machine::name);
  std::ranges::stable_sort(renamed.host.disks, {}, &Disk::node);
  std::ranges::stable_sort(renamed.kubernetes.nodes, {}, &KubernetesNode::name);
  return renamed;
}

/// Three control planes and a worker; the file names only the first control plane and the worker.
struct Berlin {
  ClusterSpec wanted = test::small_cluster(1, 1);
  Observed found = with_name(test::converged_world(test::small_cluster(3, 1)), "demo-cp-03", "berlin");
};

TEST(FreeName, ACustomNamedControlPlaneLeavesEtcdBeforeItIsDeleted) {
  const Berlin given;
  const Plan plan = make_plan(given.wanted, given.found);
  EXPECT_EQ(test::refused_in(plan), Lines{});
  EXPECT_TRUE(test::waits_for(plan, "stop-machine/berlin", "leave-etcd/berlin"));
  EXPECT_TRUE(test::waits_for(plan, "delete-machine/berlin", "stop-machine/berlin"));
}

TEST(FreeName, ACustomNamedControlPlaneIsNotDeletedWhileTheEtcdStateIsUnknown) {
  Berlin given;
  given.found.etcd = {};
  const Plan plan = make_plan(given.wanted, given.found);
  EXPECT_FALSE(plan.complete());
  EXPECT_FALSE(test::can_start(plan, "delete-machine/berlin"));
  EXPECT_FALSE(test::can_start(plan, "stop-machine/berlin"));
}

TEST(FreeName, ACustomNamedControlPlaneCountsTowardsEtcdQuorum) {
  Berlin given;
  given.found.etcd.members[1].healthy = false;
  const Machine& berlin = test::machine_named(given.found, "berlin");
  const std::string disk = test::disk_named(given.found, "berlin").path;
  const std::string member = given.found.etcd.members[2].id;
  for (const Op& op : {Op{StopMachine{"berlin", berlin.id}}, Op{DeleteMachine{"berlin", berlin.id}},
                       Op{UpgradeTalos{"berlin", "v1.12.4", "v1.12.11", ""}}}) {
    const Verdict verdict = refuse(op, given.wanted, given.found, Purpose::converge);
    EXPECT_EQ(verdict ? verdict->rule : "allowed", "etcd-quorum") << id_of(op);
  }
  given.found.etcd.has_leader = false;
  const Verdict verdict = refuse(DeleteDisk{"berlin", disk}, given.wanted, given.found, Purpose::converge);
  EXPECT_EQ(verdict ? verdict->rule : "allowed", "bootstrap-once");
}

TEST(FreeName, ACustomNamedControlPlaneStopsAfterTheWorkersAndStartsBeforeThem) {
  Berlin given;
  EXPECT_TRUE(test::waits_for(make_sleep_plan(given.wanted, given.found), "stop-machine/berlin",
                              "stop-machine/demo-worker-01"));
  test::put_to_sleep(given.found);
  EXPECT_TRUE(test::waits_for(make_wake_plan(given.wanted, given.found), "start-machine/demo-worker-01",
                              "start-machine/berlin"));
}

/// All plans of a cluster as text, with the suffix "a" removed from the names of control planes.
std::string plans_of(const test::AnyCase& given) {
  std::string text;
  for (const Plan& plan : {given.plan(), make_destroy_plan(given.wanted, given.found),
                           make_sleep_plan(given.wanted, given.found), make_wake_plan(given.wanted, given.found)}) {
    text += plan_to_json(plan, {});
  }
  static const std::regex free_name("(demo-cp-[0-9]+)a");
  return std::regex_replace(text, free_name, "$1");
}

TBX_PROPERTY(FreeName, PlansDoNotDependOnTheNameOfASurplusControlPlane, 200, ()) {
  const test::AnyCase given = test::any_case();
  test::AnyCase free = given;
  for (const std::string node : {"demo-cp-01", "demo-cp-02", "demo-cp-03", "demo-cp-04", "demo-cp-05"}) {
    const Ownership ours(given.wanted, given.found);
    const Disk* disk = ours.disk(node);
    const bool has_mark = ours.machine(node) != nullptr || (disk != nullptr && ours.is_ours(*disk));
    if (!has_mark || wanted_node(given.wanted, node) != nullptr) continue;
    free.found = with_name(free.found, node, node + "a");
    std::ranges::replace(free.wanted.protected_nodes, node, node + "a");
    if (auto replaced = free.replaced.extract(node)) {
      replaced.key() = node + "a";
      free.replaced.insert(std::move(replaced));
    }
  }
  RC_ASSERT(plans_of(free) == plans_of(given));
}

}  // namespace
}  // namespace tbx
