// A number that the cluster file leaves to an autoscaler survives an upgrade of its release.
#include "providers/helm/tool/carried_numbers.h"
#include "specs/quantity.h"
#include "tests/support/fakes/helm_stage.h"

namespace tbx {
namespace {

using nlohmann::json;

constexpr const char* field = "Deployment web/web spec.replicas";

class CarryOverTest : public test::HelmStage {
 protected:
  CarryOverTest() {
    tools.manifest += "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 1}\n";
    accept("1", "5");
  }

  void accept(const std::string& lowest, const std::string& highest) {
    spec.accepted = {{.thing = "web",
                      .field = field,
                      .lowest = thousandths_of(lowest).value(),
                      .highest = thousandths_of(highest).value(),
                      .why = "its autoscaler"}};
  }

  json& replicas() {
    return *std::ranges::find(tools.objects, "Deployment", [](const json& object) { return object.at("kind"); })
                ->find("spec")
                ->find("replicas");
  }

  /// Upgrades the release because of an unrelated change of its values.
  void upgrade() {
    spec.addons[0].values = json{{"greeting", ++greeting_}}.dump();
    EXPECT_TRUE(apply(UpgradeRelease{"web"}));
  }

  std::vector<LiveDrift> drift() { return look().releases.at(0).live_drift; }

  int greeting_ = 0;
};

TEST_F(CarryOverTest, AHelmUpgradeRevertsAReplicaCountThatIsNotAccepted) {
  spec.accepted.clear();
  installed();
  replicas() = 3;
  upgrade();
  EXPECT_EQ(replicas(), 1);
}

TEST_F(CarryOverTest, AnAcceptedReplicaCountSurvivesHelmUpgradesAndStillShowsAsDrift) {
  installed();
  replicas() = 3;
  upgrade();
  upgrade();
  EXPECT_EQ(replicas(), 3);
  EXPECT_EQ(drift(), (std::vector<LiveDrift>{{field, "3", "1"}}));

  spec.accepted.clear();
  EXPECT_TRUE(apply(UpgradeRelease{"web"}));
  EXPECT_EQ(replicas(), 1) << "from the day on which it is accepted no more";
  EXPECT_EQ(drift(), std::vector<LiveDrift>{});
}

TEST_F(CarryOverTest, AnAcceptedReplicaCountSurvivesAnUpgradeWithHelm3) {
  tools.version = "v3.21.4";
  installed();
  replicas() = 3;
  upgrade();
  EXPECT_EQ(replicas(), 3);
}

/// Any field may hold a quantity; this test uses the field of the replicas.
TEST_F(CarryOverTest, AnAcceptedResourceQuantitySurvivesAHelmUpgrade) {
  accept("250m", "2");
  installed();
  for (const std::string live : {"750m", "1.5"}) {
    replicas() = live;
    upgrade();
    EXPECT_EQ(replicas(), live);
  }
  replicas() = "2Gi";
  upgrade();
  EXPECT_EQ(replicas(), 1) << "out of its range";
}

TEST_F(CarryOverTest, UnlockingAHelmReleaseKeepsAnAcceptedReplicaCount) {
  for (const bool is_accepted : {true, false}) {
    if (!is_accepted) spec.accepted.clear();
    installed();
    replicas() = 3;
    tools.releases.at("web").status = "pending-upgrade";
    EXPECT_TRUE(apply(UnlockRelease{"web", "pending-upgrade"}));
    EXPECT_EQ(replicas(), is_accepted ? 3 : 1);
    upgrade();
    EXPECT_EQ(replicas(), is_accepted ? 3 : 1);
    EXPECT_EQ(tools.releases.at("web").status, "deployed");
    tools.releases.erase("web");
  }
}

TEST_F(CarryOverTest, AHelmUpgradeRevertsAReplicaCountOutsideItsAcceptedRange) {
  installed();
  replicas() = 6;
  upgrade();
  EXPECT_EQ(replicas(), 1);
}

TEST_F(CarryOverTest, AnAcceptedReplicaCountAloneTriggersNoHelmUpgrade) {
  installed();
  replicas() = 3;
  EXPECT_TRUE(apply(UpgradeRelease{"web"}));
  EXPECT_EQ(tools.changes(), std::vector<std::string>{});
}

TEST(CarriedNumbers, WritingAnAcceptedValueIntoAManifestChangesOnlyItsObject) {
  const std::string manifest = R"(# Source: web/templates/all.yaml
kind: ConfigMap
metadata: {name: web}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {template: {spec: {containers: [{name: a.b, ports: [{containerPort: 80, hostPort: 1}]}]}}}
---
kind: ConfigMap   # a comment
)";
  const std::string path = "spec.template.spec.containers[a.b].ports[80].hostPort";
  const auto changed = with_carried_numbers(manifest, carried_to_json({{"Deployment web/web " + path, 2}}, "web"));
  ASSERT_TRUE(changed);
  EXPECT_EQ(*changed, R"(# Source: web/templates/all.yaml
kind: ConfigMap
metadata: {name: web}
---
{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"tbx/chart-says":"{\")" +
                          path + R"(\":1}"},"name":"web"},"spec":{"template":{"spec":{"containers":[{"name":"a.b",)" +
                          R"("ports":[{"containerPort":80,"hostPort":2}]}]}}}}
---
kind: ConfigMap   # a comment
)");
}

}  // namespace
}  // namespace tbx
