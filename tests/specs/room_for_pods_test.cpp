// Tests files in which each key is valid, but whose pods would get no addresses or no node.
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "engine/plan/plan.h"
#include "specs/addons/pod_ranges.h"
#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/converged_world.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

/// How many nodes get a pod range; -1 if Kubernetes does not assign the ranges.
int ranges_of(const std::string& keys) {
  const auto ranges = pod_ranges(spec_of(load_keys(keys)));
  return ranges ? static_cast<int>(ranges->count) : -1;
}

TEST(PodRanges, ThePodCidrCountFollowsThePodSubnetAndTheNodeMaskSize) {
  const std::string controller = "controlPlane: {patches: [{cluster: {controllerManager: {extraArgs: ";
  const std::string document = "controlPlane: {patches: [{apiVersion: v1alpha1, kind: ";
  const std::vector<std::pair<std::string, int>> cases{
      {"{}", 256},
      {"network: {podSubnet: 10.244.0.0/24}", 1},
      {"network: {podSubnet: 10.244.0.0/22}", 4},
      {"network: {podSubnet: 10.244.0.0/25}", 0},
      {"network: {podSubnet: 10.244.0.0/24}\naddons: [cilium]", 1},
      {"addons: [{name: cilium, values: {ipam: {mode: cluster-pool}}}]", -1},
      {"patches: [{cluster: {network: {cni: {name: none}}}}]", -1},
      {"patches: [{cluster: {network: {cni: {name: flannel}}}}]", 256},
      {controller + "{node-cidr-mask-size: 26}}}}]}\nnetwork: {podSubnet: 10.244.0.0/24}", 4},
      {controller + "{node-cidr-mask-size-ipv4: \"25\"}}}}]}\nnetwork: {podSubnet: 10.244.0.0/24}", 2},
      {controller + "{allocate-node-cidrs: \"false\"}}}}]}\nnetwork: {podSubnet: 10.244.0.0/24}", -1},
  };
  for (const auto& [keys, count] : cases) EXPECT_EQ(ranges_of(keys), count) << keys;
  ClusterSpec spec = small_cluster(1, 0);
  spec.nodes.front().patches = {R"({"kind": "KubeNetworkConfig", "nodeCIDRMaskSizeIPv4": 28})"};
  EXPECT_EQ(pod_ranges(spec)->count, 4096U);
  spec.nodes.front().patches = {R"({"kind": "KubeNetworkConfig", "podSubnets": ["10.244.0.0/16", "fd00:1::/62"]})"};
  EXPECT_EQ(pod_ranges(spec)->count, 4U) << "of two subnets the smaller";
}

TEST(PodRanges, ValidationWarnsOfATooSmallPodSubnetAndSuggestsALargerOne) {
  const auto told = [](const std::string& place, const std::string& subnet, int enough, int nodes,
                       const std::string& fitting) {
    return Lines{fmt::format(
        "{}: warning: podSubnet {} has room for the pods of only {} node{}, since each node gets a /24 of it, but the "
        "file has {} nodes. Before the first apply, set podSubnet to {} or a larger subnet: it can't be changed later",
        place, subnet, enough, enough == 1 ? "" : "s", nodes, fitting)};
  };
  const std::vector<std::pair<std::string, Lines>> cases{
      {"network: {podSubnet: 10.244.0.0/24}", {}},
      {"network: {podSubnet: 10.244.0.0/24}\nworkers: {}", told("5:24", "10.244.0.0/24", 1, 2, "10.244.0.0/23")},
      {"network: {podSubnet: 10.244.0.0/24}\nworkers: {count: 4}",
       told("5:24", "10.244.0.0/24", 1, 5, "10.244.0.0/21")},
      {"network: {podSubnet: 10.244.4.0/22}\nworkers: {count: 3}", {}},
      {"network: {podSubnet: 10.244.4.0/22}\nworkers: {count: 4}",
       told("5:24", "10.244.4.0/22", 4, 5, "10.244.0.0/21")},
      {"workers: {count: 255}", {}},
  };
  for (const auto& [keys, problems] : cases) EXPECT_EQ(problems_in(keys), problems) << keys;
}

TEST(PodRanges, PlanRefusesNewNodesThatWouldGetNoPodCidr) {
  const auto cluster = [](int workers, const std::string& pool = "worker") {
    return spec_of(load_keys(
        fmt::format("network: {{podSubnet: 10.244.0.0/22}}\nworkers: [{{name: {}, count: {}}}]", pool, workers)));
  };
  const Plan all = make_plan(cluster(4), empty_host());
  EXPECT_EQ(refused_in(all), Lines{"start-machine/lab-cp-01 addresses-exhausted"});
  EXPECT_EQ(startable_in(all), Lines{}) << "no half of a cluster is left behind";
  EXPECT_EQ(refused_in(make_plan(cluster(3), empty_host())), Lines{});

  const Observed found = converged_world(cluster(3));
  EXPECT_TRUE(make_plan(cluster(3), found).converged());
  const Plan more = make_plan(cluster(5), found);
  EXPECT_EQ(refused_in(more), Lines{"start-machine/lab-worker-04 addresses-exhausted"});
  EXPECT_EQ(startable_in(more), Lines{});
  EXPECT_EQ(refused_in(make_plan(cluster(1, "front"), found)), Lines{"start-machine/lab-front-01 addresses-exhausted"})
      << "those that go keep theirs until it is there";

  // A cluster that an older tbx made too large keeps working.
  Observed lost = converged_world(cluster(5));
  EXPECT_TRUE(make_plan(cluster(5), lost).converged());
  lose_machine(lost, "lab-worker-02", true);
  EXPECT_EQ(refused_in(make_plan(cluster(5), lost)), Lines{});
}

TEST(Pods, ValidationWarnsOfUnschedulableAddonPodsAndNamesTheTaint) {
  const std::string way_out =
      ". Add a worker without a taint, set schedulable: true for the control plane, or add tolerations to the values";
  const std::string tainted = "each node that may run workloads has a taint, such as ";
  const std::string none = "there is no worker, and the control plane is not schedulable";
  const std::string addons = "\naddons: [cilium, metallb, traefik]";
  const std::string two = "no node can run the pods of metallb, traefik: ";
  const std::string three = "no node can run the pods of cilium, metallb, traefik: ";
  const std::vector<std::pair<std::string, Lines>> cases{
      {"workers: {taints: [\"a=b:NoSchedule\"]}" + addons,
       {"5:21: warning: " + two + tainted + "a=b:NoSchedule" + way_out}},
      {"workers:\n  - {name: x, taints: [a:NoExecute]}\n  - {name: y, taints: [\"b=c:NoSchedule\"]}" + addons,
       {"6:25: warning: " + two + tainted + "a:NoExecute" + way_out}},
      {"controlPlane: {schedulable: false}" + addons, {"5:31: warning: " + three + none + way_out}},
      {"controlPlane: {taints: [a:NoSchedule]}" + addons,
       {"5:26: warning: " + two + tainted + "a:NoSchedule" + way_out}},
      {"workers: {taints: [a:NoSchedule]}\naddons: [{name: metrics-server, values: {replicas: 1}}]",
       {"5:21: warning: no node can run the pods of metrics-server: " + tainted + "a:NoSchedule" + way_out}},
      // No warning if a node takes the pods, or if tbx can't tell.
      {"workers: {taints: [a:PreferNoSchedule]}" + addons, {}},
      {"workers:\n  - {name: x, taints: [a:NoSchedule]}\n  - {name: y}" + addons, {}},
      {"controlPlane: {schedulable: true}\nworkers: {taints: [a:NoSchedule]}" + addons, {}},
      {"workers: {taints: [a:NoSchedule]}", {}},
      {"workers: {taints: [a:NoSchedule]}\naddons: [cilium]", {}},
      {"workers: {taints: [a:NoSchedule]}\naddons:\n"
       "  - {name: cilium, values: {hubble: {enabled: false}}}\n"
       "  - {name: metrics-server, values: {tolerations: [{operator: Exists}]}}\n"
       "  - {name: own, chart: 'oci://r.example.org/own', version: 1.0.0, ready: [Deployment own/own]}",
       {}},
  };
  for (const auto& [keys, problems] : cases) EXPECT_EQ(problems_in(keys), problems) << keys;
}

}  // namespace
}  // namespace tbx::test
