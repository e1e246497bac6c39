// tbx list: the clusters of a host, made from any folder.
#include <filesystem>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "specs/embedded.h"
#include "specs/load/load.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class ListCommand : public CommandTest {
 protected:
  static void make_cluster(const std::string& folder, const std::string& name) {
    std::filesystem::create_directories(folder);
    write(folder + "/cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: " + name +
                                        "}\nspec: {talos: {version: v1.13.12}, controlPlane: {memory: 4Gi, disk: "
                                        "20Gi}, workers: {count: 1, memory: 2Gi, disk: 10Gi}}\n");
    expect(0, "apply " + folder + "/cluster.yaml --sim w.json --yes");
  }

  /// Returns the path of the folder's cluster file, as tbx prints it.
  static std::string file_in(const std::string& folder) {
    return (std::filesystem::current_path() / folder / "cluster.yaml").make_preferred().string();
  }
};

TEST_F(ListCommand, ListShowsTheResourcesAndTheFileOfEachCluster) {
  EXPECT_EQ(expect(0, "list --sim w.json").out, "This host has no cluster that tbx made.\n");
  make_cluster("home", "lab");
  make_cluster("office", "work");
  expect(0, "stop home/cluster.yaml --sim w.json --yes");
  expect(0, "world w.json power-off work-worker-01");
  expect(0, "world w.json foreign-machine build-server");
  EXPECT_EQ(expect(0, "list --sim w.json").out,
            fmt::format("cluster  state       memory      disks  Talos     Kubernetes  made from\n"
                        "lab      asleep      0Gi of 6Gi  30Gi   v1.13.12  -           {}\n"
                        "work     1 of 2 run  4Gi of 6Gi  30Gi   v1.13.12  -           {}\n"
                        "\n"
                        "This host also has 1 other VM that tbx did not make.\n"
                        "To look for Talos clusters there: tbx adopt\n",
                        file_in("home"), file_in("office")));
}

TEST_F(ListCommand, ListJsonMatchesItsSchema) {
  make_cluster("home", "lab");
  expect(0, "stop home/cluster.yaml --sim w.json --yes");
  const json document = json::parse(expect(0, "list --sim w.json --format json").out);
  const json schema = json::parse(embedded_schema("list"));
  const auto expect_fits = [](const json& value, const json& wanted) {
    for (const auto& [name, member] : value.items()) EXPECT_TRUE(wanted.at("properties").contains(name)) << name;
    for (const json& name : wanted.at("required")) EXPECT_TRUE(value.contains(name)) << name;
  };
  expect_fits(document, schema);
  const json& cluster = document.at("clusters").at(0);
  expect_fits(cluster, schema.at("definitions").at("cluster"));
  EXPECT_EQ(cluster.at("made_from"), file_in("home"));
  EXPECT_EQ(cluster.at("disk_gib"), 30);
  EXPECT_EQ(cluster.at("is_asleep"), true);
  EXPECT_EQ(cluster.at("talos_version"), "v1.13.12");
  EXPECT_EQ(document.at("other_machines"), 0);
}

TEST_F(ListCommand, ListPrintsNothingIfTheHostDoesNotAnswer) {
  make_cluster("home", "lab");
  expect(0, "world w.json hide hyperv");
  const CommandResult result = expect(4, "list --sim w.json --format json");
  EXPECT_EQ(result.out, "");
  EXPECT_TRUE(contains(result.err, "Hyper-V could not be checked"));
}

}  // namespace
}  // namespace tbx::test
