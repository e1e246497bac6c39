// Finding clusters that tbx did not make, with the user's talosconfig.
#include <gtest/gtest.h>

#include <algorithm>

#include "engine/adopt/adoption.h"
#include "providers/store/credentials.h"
#include "providers/talos/adopt/foreign_clusters.h"
#include "providers/talos/adopt/save_cluster.h"
#include "tests/support/fakes/talos/fake_talos_stage.h"

namespace tbx {
namespace {

using test::StagedTalos;

/// The staged cluster, without any sign that tbx made it.
struct ForeignTalos : StagedTalos {
  ForeignTalos() : StagedTalos(1, 1) {
    found.host.disks.clear();
    for (Machine& machine : found.host.machines) {
      machine.addresses = {machine.dhcp_address};
      machine.dhcp_address.clear();
      machine.mark = {};
    }
  }

  FoundClusters find() {
    const auto clusters = find_foreign_clusters(talos, out / "talosconfig", folder / "work", found.host);
    EXPECT_TRUE(clusters) << clusters.error().message;
    return clusters.value_or(FoundClusters());
  }
};

TEST(ForeignClusters, AdoptDiscoversAClusterByQueryingTalosOnItsVms) {
  ForeignTalos stage;
  const FoundClusters found = stage.find();
  EXPECT_EQ(found.closed, std::vector<ClosedMachine>{});
  ASSERT_EQ(found.clusters.size(), 1U);
  const FoundCluster& cluster = found.clusters.front();
  EXPECT_EQ(cluster.name, "demo");
  EXPECT_EQ(cluster.id, stage.found.credentials.cluster_id) << "as in the marks of a cluster with these secrets";
  ASSERT_EQ(cluster.nodes.size(), 2U);
  const FoundNode& node = cluster.nodes.front();
  EXPECT_EQ(node.machine.name, "demo-cp-01");
  EXPECT_EQ(node.role, Role::control_plane);
  EXPECT_EQ(node.talos.hostname, "demo-cp-01");
  EXPECT_EQ(node.talos.version, "v1.12.4");
  EXPECT_EQ(node.kubernetes_version, "v1.35.0");
  EXPECT_EQ(node.disk_gib, 20);
  EXPECT_EQ(cluster.nodes.back().role, Role::worker);
  EXPECT_TRUE(cluster.etcd.has_leader) << cluster.etcd.reason;
  ASSERT_EQ(cluster.etcd.members.size(), 1U);
  EXPECT_TRUE(cluster.etcd.members.front().healthy);
}

TEST(ForeignClusters, AdoptDiscoveryChangesNothingAndRevealsNoSecret) {
  ForeignTalos stage;
  const FoundClusters found = stage.find();
  for (const ToolCall& call : stage.talos.calls) EXPECT_EQ(call.effect, ToolEffect::looks) << command_line(call);
  for (const FoundNode& node : found.clusters.at(0).nodes) {
    for (const auto& [path, value] : node.running) {
      for (const std::string& secret : test::fake_secret_values()) {
        EXPECT_EQ(value.find(secret), std::string::npos) << path;
      }
    }
  }
  EXPECT_TRUE(std::filesystem::is_empty(stage.folder / "work"));
}

TEST(ForeignClusters, AdoptSkipsMarkedVmsAndVmsThatRejectTheTalosconfig) {
  ForeignTalos stage;
  stage.node("demo-worker-01").is_foreign = true;
  const FoundClusters found = stage.find();
  ASSERT_EQ(found.closed.size(), 1U);
  EXPECT_EQ(found.closed.front().name, "demo-worker-01");
  EXPECT_EQ(found.clusters.at(0).nodes.size(), 1U);
  stage.talos.calls.clear();
  for (Machine& machine : stage.found.host.machines) machine.mark.cluster = "demo";
  EXPECT_TRUE(stage.find().clusters.empty());
  EXPECT_TRUE(stage.talos.calls.empty());
}

TEST(ForeignClusters, AdoptSkipsAVmIfAnotherMachineAnswersAtItsAddress) {
  ForeignTalos stage;
  stage.found.host.machines.front().bios_guid = "another";
  const FoundClusters found = stage.find();
  ASSERT_EQ(found.closed.size(), 1U);
  EXPECT_NE(found.closed.front().reason.find("a different machine answers"), std::string::npos);
}

TEST(ForeignClusters, AdoptSavesCredentialsMachineConfigsAndAnEtcdSnapshot) {
  ForeignTalos stage;
  const FoundCluster cluster = stage.find().clusters.at(0);
  const std::filesystem::path saved = stage.folder / "saved";
  for (int time = 1; time <= 2; ++time) {  // an interrupted adoption saves a second time
    const Status done = save_foreign_cluster(stage.talos, stage.out / "talosconfig", saved, cluster);
    ASSERT_TRUE(done) << done.error().message << done.error().detail;
  }
  EXPECT_EQ(cluster_id_from(read_secrets(saved)->id), cluster.id);
  std::vector<std::string> files;
  for (const auto& file : credential_files(saved)) files.push_back(file.lexically_relative(saved).generic_string());
  EXPECT_EQ(files,
            (std::vector<std::string>{"before-adoption/demo-cp-01.yaml", "before-adoption/demo-worker-01.yaml",
                                      "before-adoption/etcd.snapshot", "kubeconfig", "secrets.yaml", "talosconfig"}));
  for (const ToolCall& call : stage.talos.calls) EXPECT_EQ(call.effect, ToolEffect::looks) << command_line(call);
  EXPECT_TRUE(remove_credentials(saved));
  EXPECT_FALSE(std::filesystem::exists(saved)) << "they go with the cluster";
}

TEST(ForeignClusters, AdoptDoesNotOverwriteAnotherClustersSecrets) {
  ForeignTalos stage;
  FoundCluster cluster = stage.find().clusters.at(0);
  cluster.id = "another";
  const Status done = save_foreign_cluster(stage.talos, stage.out / "talosconfig", stage.out, cluster);
  ASSERT_FALSE(done);
  EXPECT_NE(done.error().message.find("has the secrets of another cluster"), std::string::npos);
}

TEST(ForeignClusters, AdoptFailsIfTheClusterRejectsCredentialsMadeFromItsSecrets) {
  ForeignTalos stage;
  const FoundCluster cluster = stage.find().clusters.at(0);
  stage.talos.failures["get machinestatus"] = {1, "", "rpc error: code = Unavailable desc = x509: unknown authority"};
  const std::filesystem::path saved = stage.folder / "saved";
  const Status done = save_foreign_cluster(stage.talos, stage.out / "talosconfig", saved, cluster);
  ASSERT_FALSE(done);
  EXPECT_NE(done.error().message.find(
                "the cluster rejects credentials made from the secrets in the machine config of demo-cp-01"),
            std::string::npos)
      << done.error().message;
  EXPECT_FALSE(std::filesystem::exists(saved / "talosconfig")) << "nothing seems to be ready";
}

}  // namespace
}  // namespace tbx
