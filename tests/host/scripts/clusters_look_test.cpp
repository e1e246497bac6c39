// A look at the machines and disks of all clusters of a host, for `tbx list`.
#include "engine/facts/clusters_on_host.h"
#include "providers/hyperv/host_look.h"
#include "providers/hyperv/mark_text.h"
#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class ClustersOfAHost : public TracedScripts {
 protected:
  void make_node_of(const std::string& cluster, const std::string& root, const std::string& mac) {
    Mark mark;
    mark.cluster = cluster;
    mark.cluster_id = "id-" + cluster;
    mark.node = cluster + "-cp-01";
    const json changed{{"cluster", cluster}, {"clusterId", mark.cluster_id}, {"node", mark.node},
                       {"root", root},       {"mark", mark_text(mark)},      {"mac", mac}};
    EXPECT_EQ(say("disk-create", changed), "created");
    EXPECT_EQ(say("machine-create", changed), "created");
  }
};

TEST_F(ClustersOfAHost, AllClustersAreListedWithTheirDisksInAnyFolder) {
  make_node_of("home", "C:\\vm", "020000000A01");
  make_node_of("work", "C:\\elsewhere", "020000000A02");
  control({"foreign-machine", "build-server"});
  control({"set", "build-server", "notes={}"});

  const auto host = read_host(look({{"cluster", ""}, {"clusterId", ""}}));
  ASSERT_TRUE(host) << host.error().message;
  EXPECT_EQ(host->machines.size(), 3U);
  const std::vector<ClusterOnHost> clusters = clusters_on_host(*host);
  ASSERT_EQ(clusters.size(), 2U);
  for (const ClusterOnHost& cluster : clusters) {
    ASSERT_EQ(cluster.machines.size(), 1U) << cluster.name;
    ASSERT_EQ(cluster.disks.size(), 1U) << cluster.name;
    EXPECT_EQ(cluster.disks.front()->size_gib, 10) << cluster.name;
  }
  EXPECT_EQ(look({{"cluster", "home"}, {"clusterId", "id-home"}}).at("disks").size(), 1U)
      << "only those of the cluster";
}

TEST_F(ClustersOfAHost, AnEmptyHostHasNoClusters) {
  const json seen = look({{"cluster", ""}, {"clusterId", ""}});
  EXPECT_EQ(seen.at("disks"), json::array());
  EXPECT_EQ(seen.at("machines"), json::array());
}

}  // namespace
}  // namespace tbx::test
