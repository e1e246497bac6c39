// What only a real Talos can show. Its own machined, containerd, etcd and kubelet run in a VM that starts from the disk
// which tbx wrote. Where the VM is emulated, the programs of Kubernetes' control plane run beside it
// (tests/lab/programs/remote).
#include <fmt/format.h>

#include "tests/real/support/real_talos.h"

namespace tbx::test {
namespace {

/// The first line that has this part, without the node's address at its beginning.
std::string line_with(const std::string& text, const std::string& part) {
  const std::size_t place = text.find(part);
  EXPECT_NE(place, std::string::npos) << "no " << part << " in " << text;
  if (place == std::string::npos) return "";
  const std::size_t begin = text.find(' ', text.rfind('\n', place) + 1);
  return text.substr(begin, text.find('\n', place) - begin);
}

/// Returns the addresses that must not follow DHCP: etcd's peer, the node's own address and the virtual one.
std::string what_stays(const std::string& members, const std::string& addresses) {
  return line_with(members, "https://10.77.") + "\n" + line_with(addresses, ".11/24") + "\n" +
         line_with(addresses, ".2/32");
}

/// "https://10.77.3.11:2380" -> "10.77.3.11"
std::string own_address_in(const std::string& members) {
  const std::size_t begin = members.find("10.77.");
  return members.substr(begin, members.find(':', begin) - begin);
}

TEST_F(RealTalos, GoesFromNothingToARunningClusterThatMatchesItsFile) {
  write_cluster();
  converge();
}

TEST_F(RealTalos, ANodeSurvivesASubnetChangeRestartsAndConfigChanges) {
  write_cluster();
  converge();

  const auto now = [] { return what_stays(answer_of({"etcd", "members"}), answer_of({"get", "addresses"})); };
  const std::string before = now();
  show("before the switch moves:\n" + before);
  host().control({"wake-host"});
  const std::string node = own_address_in(before);
  const std::string meanwhile = what_stays(answer_of({"etcd", "members"}, node), answer_of({"get", "addresses"}, node));
  show("when it has moved, before an apply:\n" + meanwhile);
  EXPECT_EQ(meanwhile, before);
  converge_in_time();
  show("after an apply:\n" + now());
  EXPECT_EQ(now(), before);

  // On a train: no registry, no time server.
  set_internet(false);
  host().control({"power-off", "real-cp-01"});
  converge_in_time();
  const double seconds = uptime_when_etcd_is_healthy();
  show(fmt::format("without internet etcd is healthy {:.0f} s after the machine started", seconds));
  set_internet(true);

  talosctl({"shutdown", "--force", "--wait=false"});
  converge_in_time();

  write_cluster("machine: {sysctls: {vm.max_map_count: \"262144\"}}");
  converge_in_time();
  EXPECT_EQ(talosctl({"read", "/proc/sys/vm/max_map_count"}), "262144\n");

  const std::string boot = talosctl({"read", "/proc/sys/kernel/random/boot_id"});
  write_cluster("cluster: {etcd: {extraArgs: {listen-metrics-urls: \"http://0.0.0.0:2381\"}}}");
  converge_in_time();
  EXPECT_NE(talosctl({"read", "/proc/sys/kernel/random/boot_id"}), boot) << "etcd's arguments want a restart";
}

TEST_F(RealTalos, TakesInAWorkerNodeAndRemovesItFromTheClusterAgain) {
  write_cluster();
  converge_in_time();
  write_cluster("", "workers: {count: 1, memory: 3Gi}");
  converge_in_time();
  EXPECT_EQ(kubernetes_nodes(), "node/real-cp-01\nnode/real-worker-01\n");
  tbx(0, "remove cluster.yaml real-worker-01 --yes");
  converge_in_time();
  EXPECT_EQ(kubernetes_nodes(), "node/real-cp-01\n");
}

TEST_F(RealTalos, AClusterKeepsItsDataWhenItsOnlyVmIsDeletedAndRecreated) {
  write_cluster();
  converge_in_time();
  const std::string member = line_with(answer_of({"etcd", "members"}), "https://10.77.");
  const std::string cluster =
      answer_of_kubernetes({"get", "namespace", "kube-system", "-o", "jsonpath={.metadata.uid}"});
  host().control({"delete-machine", "real-cp-01"});  // its disk is left
  converge_in_time();
  EXPECT_EQ(line_with(answer_of({"etcd", "members"}), "https://10.77."), member);
  EXPECT_EQ(answer_of_kubernetes({"get", "namespace", "kube-system", "-o", "jsonpath={.metadata.uid}"}), cluster);
}

TEST_F(RealTalos, KubernetesIsUpgradedByAPatchVersion) {
  write_cluster();
  converge_in_time();
  write("cluster.yaml", replaced(read("cluster.yaml"), "v1.34.3", "v1.34.4"));
  converge_in_time();
  EXPECT_TRUE(contains(answer_of_kubernetes({"version"}), "Server Version: v1.34.4"));
  EXPECT_EQ(answer_of_kubernetes({"get", "nodes", "-o", "jsonpath={.items[*].status.nodeInfo.kubeletVersion}"}),
            "v1.34.4");
}

// The node has only the images that tbx fetch put on the medium, and the test's own image for the pod network.
TEST_F(RealTalos, ANodeStartsFromFetchedImagesWithoutARegistry) {
  write_cluster("machine: {registries: {mirrors: {203.0.113.1: {endpoints: [\"http://203.0.113.1\"]}}}}");
  write("cluster.yaml", replaced(read("cluster.yaml"), "\"network:1\"", "\"203.0.113.1/network:1\""));
  tbx(0, "fetch cluster.yaml");
  set_internet(false);
  converge_in_time();
  EXPECT_EQ(kubernetes_nodes(), "node/real-cp-01\n");
}

TEST_F(RealTalos, AClusterOnItsOwnSwitchAnswersAfterAHostRestartWithoutAnApply) {
  const std::string dashboard = R"(
  addons:
    - {chart: ./charts/real-traefik, values: {service: {spec: {type: ClusterIP}}, ports: {web: {hostPort: 80}}},
       name: traefik}
  routes: {traefik.real.local: traefik})";
  write_cluster("", "network: {ownSwitch: true}" + dashboard);
  converge_in_time();
  const std::string node = own_address_in(answer_of({"etcd", "members"}));
  const std::vector<std::string> boot = {"-n", node, "read", "/proc/sys/kernel/random/boot_id"};
  const std::string before = answer_by_talosconfig(boot);
  host().control({"reboot-host"});  // the Default Switch has another subnet then
  EXPECT_NE(answer_by_talosconfig(boot, before), before);
  EXPECT_EQ(kubernetes_nodes(), "node/real-cp-01\n");
  await_dashboard("traefik.real.local");
  show("talosctl, kubectl and the dashboard answer");
  tbx(0, "plan cluster.yaml --detailed-exitcode");
}

TEST_F(RealTalos, ARunningClusterMovesToItsOwnSwitchAndBack) {
  write_cluster();
  converge_in_time();
  const std::string node = own_address_in(answer_of({"etcd", "members"}));
  const std::vector<std::string> boot = {"-n", node, "read", "/proc/sys/kernel/random/boot_id"};
  const std::string before = answer_by_talosconfig(boot);

  write_cluster("", "network: {ownSwitch: true}");
  show(fmt::format("moving over, the Kubernetes API was silent for {:.0f} s", longest_silence_while(converge_in_time)));
  write_cluster("", "network: {ownSwitch: false}");
  show(fmt::format("moving back, the Kubernetes API was silent for {:.0f} s", longest_silence_while(converge_in_time)));
  EXPECT_EQ(answer_by_talosconfig(boot), before) << "it restarted";
}

}  // namespace
}  // namespace tbx::test
