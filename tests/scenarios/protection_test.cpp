// Whatever somebody does to the file, a protected node stays as it is until one apply has switched its protection off
// and another apply deletes it.
#include <nlohmann/json.hpp>

#include "tests/support/lab/living_cluster.h"

namespace tbx::test {
namespace {

using nlohmann::json;

constexpr const char* lab = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  controlPlane: {count: 3}
  workers:
  - {name: data, count: 2, protect: true}
  - {name: web, count: 2}
  protectNodes: [lab-cp-03, lab-web-02]
  addons: [cilium]
)";

class Protection : public LivingCluster {
 protected:
  Protection() : LivingCluster(lab) {}

  /// Returns the state of a node's VM, disk, Node and etcd member.
  static json state_of(const std::string& node) {
    const json seen = json::parse(expect(0, "observe cluster.yaml --sim w.json").out).at("observed");
    json state;
    for (const json& each : seen.at("host").at("machines")) {
      if (each.at("name") == node) state["machine"] = {each.at("id"), each.at("power")};
    }
    for (const json& each : seen.at("host").at("disks")) {
      if (each.at("node") == node) state["disk"] = each.at("path");
    }
    for (const json& each : seen.at("kubernetes").at("nodes")) {
      if (each.at("name") == node) state["node"] = {each.at("ready"), each.at("unschedulable")};
    }
    for (const json& each : seen.at("etcd").at("members")) {
      if (each.at("node") == node) state["member"] = each.at("id");
    }
    return state;
  }
};

struct Edit {
  std::string from;
  std::string to;
  std::vector<std::string> protected_nodes;  ///< the protected nodes that the edit removes from the file
};

TEST_F(Protection, AProtectedNodeSurvivesRemovalFromTheClusterFile) {
  const std::string data = "  - {name: data, count: 2, protect: true}\n";
  const std::vector<Edit> edits{
      {"count: 2, protect: true", "count: 1, protect: true", {"lab-data-02"}},
      {"count: 2, protect: true", "count: 0, protect: true", {"lab-data-01", "lab-data-02"}},
      {"count: 2, protect: true", "count: 1", {"lab-data-02"}},
      {"count: 2, protect: true", "nodes: [2]", {"lab-data-01"}},
      {"name: data", "name: base", {"lab-data-01", "lab-data-02"}},
      {data, "", {"lab-data-01", "lab-data-02"}},
      {"  - {name: web, count: 2}\n  protectNodes: [lab-cp-03, lab-web-02]\n",
       "  - {name: web, count: 1}\n",
       {"lab-web-02"}},
      {"{count: 3}", "{count: 2}", {"lab-cp-03"}},
  };
  const std::string world = read("w.json");
  for (const Edit& edit : edits) {
    write("w.json", world);
    write("cluster.yaml", lab);
    std::vector<json> before;
    for (const std::string& node : edit.protected_nodes) before.push_back(state_of(node));
    write("cluster.yaml", replaced(lab, edit.from, edit.to));
    const std::string said = expect(3, "apply cluster.yaml --sim w.json --yes").err;
    for (std::size_t i = 0; i < before.size(); ++i) {
      const std::string& node = edit.protected_nodes[i];
      EXPECT_TRUE(contains(
          said, node + " is protected: its VM stays. To delete it: 1. put the node back into the cluster file"));
      EXPECT_EQ(state_of(node), before[i]) << edit.from << " -> " << edit.to;
    }
  }
}

TEST_F(Protection, RemovingAProtectedNodeTakesTwoApplies) {
  const json before = state_of("lab-data-02");
  edit("count: 2, protect: true", "count: 2, protect: false");
  EXPECT_TRUE(contains(expect(3, "remove cluster.yaml lab-data-02 --sim w.json --yes").err, "(protected)"))
      << "the mark protects it still";
  EXPECT_TRUE(contains(expect(3, "scale cluster.yaml data=0 --sim w.json").err, "lab-data-01, lab-data-02"));
  EXPECT_TRUE(contains(expect(3, "apply cluster.yaml --sim w.json --yes --replace lab-data-02").err, "(protected)"));
  EXPECT_EQ(state_of("lab-data-02"), before);

  EXPECT_EQ(planned_and_applied(), Ids{"set-protection/lab-data-02"})
      << "the one that was to be replaced kept its mark";
  expect(0, "remove cluster.yaml lab-data-02 --sim w.json --yes");
  applied();
  EXPECT_EQ(state_of("lab-data-02"), json());
}

TEST_F(Protection, DestroyIsRefusedUntilAnApplySwitchesProtectionOff) {
  edit(", protect: true", "");
  edit("  protectNodes: [lab-cp-03, lab-web-02]\n", "");
  const std::string said = expect(3, "destroy cluster.yaml --sim w.json --yes").err;
  EXPECT_TRUE(contains(said, "lab-cp-03 (and 3 more) are protected, so nothing of the cluster is deleted"));
  EXPECT_TRUE(contains(said, "run tbx apply. Then try again"));
  applied();
  expect(0, "destroy cluster.yaml --sim w.json --yes");
}

/// The test starts like a cluster from an earlier tbx, in which no mark says protected.
TEST_F(Protection, ExistingVmsStayProtectedAfterTheirProtectedPoolLeavesTheFile) {
  edit(", protect: true", "");
  edit("  protectNodes: [lab-cp-03, lab-web-02]\n", "");
  applied();
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
  edit("name: web, count: 2", "name: web, count: 0, protect: true");
  const std::string said = expect(3, "apply cluster.yaml --sim w.json --yes").err;
  EXPECT_TRUE(contains(said, "lab-web-01 is protected")) << "the file protects what it still can";
  edit("  - {name: web, count: 0, protect: true}\n", "");
  EXPECT_TRUE(contains(expect(3, "apply cluster.yaml --sim w.json --yes").err, "lab-web-01 is protected"));
}

}  // namespace
}  // namespace tbx::test
