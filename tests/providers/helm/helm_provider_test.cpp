// What the provider of Helm promises, over a cluster of scripted tools.
#include "providers/helm/helm_provider.h"

#include <gtest/gtest.h>

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <thread>

#include "engine/facts/ownership.h"
#include "providers/store/api_server.h"
#include "providers/support/files/private_file.h"
#include "specs/base/sha256.h"
#include "tests/support/fakes/helm_stage.h"

namespace tbx {
namespace {

using nlohmann::json;

json deployment(int ready) {
  return {{"apiVersion", "apps/v1"},
          {"kind", "Deployment"},
          {"metadata", {{"name", "web"}, {"namespace", "web"}, {"generation", 1}}},
          {"spec", {{"replicas", 1}}},
          {"status", {{"observedGeneration", 1}, {"updatedReplicas", 1}, {"availableReplicas", ready}}}};
}

using HelmProviderTest = test::HelmStage;

using Lines = std::vector<std::string>;

TEST_F(HelmProviderTest, InstallingGivesHelmTheValuesInAFileThatIsGoneAfterwards) {
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(tools.changes(),
            Lines{"helm upgrade web web-1.2.0.tgz --install --namespace=web --reset-values --labels=tbx/cluster=" +
                  found.credentials.cluster_id + ",tbx/chart=" + tools.releases.at("web").chart_digest +
                  " --history-max=5 --timeout=270s --server-side=true --force-conflicts --output=json"});
  EXPECT_EQ(tools.values_read, json::parse(spec.addons[0].values));
  EXPECT_EQ(tools.values_file_mode, "600");
  EXPECT_FALSE(std::filesystem::exists(credentials() / "values-web.yaml"));
}

TEST_F(HelmProviderTest, AChartOfARepositoryIsPulledFirstAndInstalledAsWhatItWasThen) {
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  const ToolCall& pull =
      *std::ranges::find(tools.calls, "pull", [](const ToolCall& call) { return call.arguments[0]; });
  EXPECT_EQ(pull.arguments[1], "web");
  EXPECT_TRUE(std::ranges::count(pull.arguments, "--version=1.2.0"));
  EXPECT_TRUE(std::ranges::count(pull.arguments, "--repo=https://charts.example.org"));
  EXPECT_TRUE(pull.environment.at("HELM_REPOSITORY_CONFIG")->ends_with("/_out/demo/kubeconfig.no-repositories"));
  EXPECT_TRUE(tools.releases.at("web").chart_digest.starts_with("pulled-"));
  EXPECT_EQ(waits, Lines{"the chart is being downloaded"});
}

TEST_F(HelmProviderTest, AnotherArchiveUnderTheSameVersionIsNotInstalledUnseen) {
  installed();
  tools.package = "what somebody put in its place";
  spec.addons[0].values = R"({"replicas":2})";
  const Status refused = apply(UpgradeRelease{"web"});
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().kind, ErrorKind::rejected);
  for (const char* part :
       {"https://charts.example.org now serves a different web-1.2.0.tgz under the same version than when release web",
        "tbx has changed nothing", "-n web label secret sh.helm.release.v1.web.v1 tbx/chart-"}) {
    EXPECT_NE(refused.error().message.find(part), std::string::npos) << refused.error().message;
  }
  EXPECT_EQ(tools.changes(), Lines{});
  tools.releases.at("web").chart_digest.clear();
  EXPECT_TRUE(apply(UpgradeRelease{"web"})) << "the user has forgotten the old one";
}

TEST_F(HelmProviderTest, AnotherVersionIsAnotherArchive) {
  installed();
  tools.package = "a newer package";
  spec.addons[0].version = "1.3.0";
  EXPECT_TRUE(apply(UpgradeRelease{"web"}));
}

TEST_F(HelmProviderTest, AChartMayMoveFromAFolderIntoARepository) {
  const AddonSpec in_the_repository = spec.addons[0];
  keep_the_chart_in_a_folder();
  installed();
  spec.addons[0] = in_the_repository;
  spec.addons[0].values = R"({"replicas":2})";
  EXPECT_TRUE(apply(UpgradeRelease{"web"}));
  EXPECT_TRUE(tools.releases.at("web").chart_digest.starts_with("pulled-"));
}

TEST_F(HelmProviderTest, HelmIsToldWhereTheApiIsAndToKeepOutOfTheUsersOwnRepositories) {
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  const ToolCall& call = last_helm();
  const std::string kubeconfig = (credentials() / "kubeconfig").generic_string();
  EXPECT_EQ(call.arguments[call.arguments.size() - 2], "--kubeconfig=" + kubeconfig);
  EXPECT_EQ(call.arguments.back(), "--kube-apiserver=https://" + port.address() + ":6443");
  EXPECT_EQ(call.environment.at("HELM_REPOSITORY_CONFIG"), kubeconfig + ".no-repositories");
  EXPECT_EQ(call.environment.at("HELM_DRIVER"), "secret");
  EXPECT_EQ(call.environment.at("HELM_KUBECONTEXT"), std::nullopt);
  EXPECT_TRUE(call.ends_gently);
  EXPECT_EQ(call.deadline_seconds, 285);
}

TEST_F(HelmProviderTest, Helm3KnowsNothingOfServerSideApply) {
  tools.version = "v3.21.4+gabcdef1";
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(tools.changes().at(0).find("--server-side"), std::string::npos);
  EXPECT_EQ(tools.changes().at(0).find("--force-conflicts"), std::string::npos);
}

TEST_F(HelmProviderTest, AHelmThatIsTooOldIsRefusedWithTheReason) {
  tools.version = "v3.17.2";
  Status status = apply(InstallRelease{"web"});
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().message,
            "helm 3.17 is too old: tbx needs helm 3.18 or newer. To install it, run `tbx tools --install`");
  EXPECT_TRUE(tools.changes().empty());
}

TEST_F(HelmProviderTest, APasswordInAnAddressNeverBecomesAnArgument) {
  spec.addons[0].repo = "https://me:hunter2@charts.example.org";
  EXPECT_EQ(apply(InstallRelease{"web"}).error().kind, ErrorKind::rejected);
  EXPECT_TRUE(tools.changes().empty());
}

TEST_F(HelmProviderTest, AChartInAFolderIsRelativeToTheSpec) {
  keep_the_chart_in_a_folder();
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(last_helm().arguments[2], (folder / "charts/web").generic_string());
}

TEST_F(HelmProviderTest, AChartThatWasEditedUnderTheSameVersionIsDriftThatOneUpgradeMends) {
  keep_the_chart_in_a_folder();
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(look().releases.front().live_drift, std::vector<LiveDrift>{});
  std::ofstream(folder / "charts/web/templates/web.yaml") << "kind: Deployment\n";
  std::ofstream(folder / "charts/web/templates/.web.yaml.swp") << "an editor's";
  const Release edited = look().releases.front();
  ASSERT_EQ(edited.live_drift.size(), 1U);
  EXPECT_EQ(edited.live_drift.front().field, "chart.digest");
  EXPECT_NE(edited.live_drift.front().live, edited.live_drift.front().wanted);
  ASSERT_TRUE(apply(UpgradeRelease{"web"}));
  EXPECT_EQ(tools.releases.at("web").revision, 2);
  EXPECT_EQ(look().releases.front().live_drift, std::vector<LiveDrift>{});
}

TEST_F(HelmProviderTest, AChartThatGitChecksOutWithOtherLineEndsIsTheSame) {
  keep_the_chart_in_a_folder();
  const auto write = [&](const std::string& text, const char* file = "values.yaml") {
    std::ofstream(folder / "charts/web" / file, std::ios::binary) << text;
  };
  write("name: web\nversion: 1.2.0\n", "Chart.yaml");
  write("a: 1\n");
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  write("a: 1\r\n");
  EXPECT_EQ(look().releases.front().live_drift, std::vector<LiveDrift>{});
  // So is one whose line ends an earlier tbx counted: names and contents with their lengths, as they lie.
  const std::string as_it_lies = "10:Chart.yamlname: web\nversion: 1.2.0\n:2511:values.yamla: 1\r\n:6";
  tools.releases.at("web").chart_digest = sha256_hex(as_it_lies).substr(0, 16);
  EXPECT_EQ(look().releases.front().live_drift, std::vector<LiveDrift>{});
  write("a: 2\r\n");
  EXPECT_EQ(look().releases.front().live_drift.size(), 1U);
}

TEST_F(HelmProviderTest, AReleaseThatWasMadeWithoutADigestIsNotJudgedByIt) {
  keep_the_chart_in_a_folder();
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  tools.releases.at("web").chart_digest.clear();
  std::ofstream(folder / "charts/web/Chart.yaml") << "name: web\nversion: 2.0.0\n";
  EXPECT_EQ(look().releases.front().live_drift, std::vector<LiveDrift>{});
}

TEST_F(HelmProviderTest, AChartThatIsNotThereIsToldBeforeHelmIsAsked) {
  keep_the_chart_in_a_folder();
  std::filesystem::remove_all(folder / "charts/web");
  const Status status = apply(InstallRelease{"web"});
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().message,
            "the chart " + (folder / "charts/web").generic_string() +
                " can't be read: the file is missing or unreadable, or it makes the chart too large for tbx");
  EXPECT_TRUE(tools.changes().empty());
}

TEST_F(HelmProviderTest, ApplyTwiceEqualsOnce) {
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  ASSERT_TRUE(apply(UpgradeRelease{"web"}));
  EXPECT_EQ(tools.releases.at("web").revision, 1);
  EXPECT_EQ(tools.changes().size(), 1U);
  ASSERT_TRUE(apply(UninstallRelease{"web", "web"}));
  ASSERT_TRUE(apply(UninstallRelease{"web", "web"}));
  EXPECT_EQ(tools.changes().size(), 2U);
}

TEST_F(HelmProviderTest, ObserveShowsWhatWasApplied) {
  EXPECT_EQ(look().releases, std::vector<Release>{});
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  tools.objects.push_back(deployment(0));
  const Release release = look().releases.at(0);
  EXPECT_EQ(release.name, "web");
  EXPECT_EQ(release.status, "deployed");
  EXPECT_EQ(release.chart, "web");
  EXPECT_EQ(release.version, "1.2.0");
  EXPECT_TRUE(release.ours);
  EXPECT_EQ(release.ready, Presence::absent);
  EXPECT_EQ(release.not_ready, Lines{"Deployment web/web: 0 of 1 ready"});
  EXPECT_EQ(release.live_drift, std::vector<LiveDrift>{});
}

TEST_F(HelmProviderTest, EqualValuesCompareEqualToThoseOfTheMaskedSpec) {
  installed();
  const auto key = read_fingerprint_key(credentials());
  EXPECT_EQ(look().releases.at(0).values, masked(spec, &*key).addons[0].values);
  EXPECT_EQ(found.helm.releases.at(0).values.find("hunter2"), std::string::npos);
}

TEST_F(HelmProviderTest, AWholeLookStartsOneProcessForTheRecordsAndThreeForWhatLives) {
  installed();
  look();
  EXPECT_EQ(tools.count(), 4U);
}

TEST_F(HelmProviderTest, WithoutLiveObjectsNothingIsCompared) {
  installed();
  tools.objects[0]["data"]["greeting"] = "bye";
  Scope scope;
  scope.live_objects = false;
  EXPECT_EQ(look(scope).releases.at(0).live_drift, std::vector<LiveDrift>{});
  EXPECT_EQ(tools.count(), 2U);
  EXPECT_EQ(look().releases.at(0).live_drift,
            (std::vector<LiveDrift>{{"ConfigMap web/web data.greeting", "\"bye\"", "\"hello\""}}));
}

TEST_F(HelmProviderTest, AnUpgradeMendsWhatLivesWhenTheRecordIsAsWanted) {
  installed();
  tools.objects[0]["data"]["greeting"] = "bye";
  ASSERT_TRUE(apply(UpgradeRelease{"web"}));
  EXPECT_EQ(tools.changes().size(), 1U);
  EXPECT_EQ(look().releases.at(0).live_drift, std::vector<LiveDrift>{});
}

TEST_F(HelmProviderTest, ADeletedObjectIsDrift) {
  installed();
  tools.objects = json::array();
  EXPECT_EQ(look().releases.at(0).live_drift,
            (std::vector<LiveDrift>{{"ConfigMap web/web", "\"absent\"", "\"present\"", LiveDrift::Missing::object}}));
}

TEST_F(HelmProviderTest, ALookAtOneReleaseLeavesTheOthersAsTheyWere) {
  installed();
  test::PackedRelease other{.name = "other"};
  tools.releases["other"] = other;
  look();
  tools.releases.erase("other");
  tools.releases.at("web").status = "failed";
  Scope scope;
  scope.whole = false;
  scope.releases = {"web"};
  const HelmState& helm = look(scope);
  ASSERT_EQ(helm.releases.size(), 2U);
  EXPECT_EQ(helm.releases[0].name, "other");
  EXPECT_EQ(helm.releases[1].status, "failed");
}

TEST_F(HelmProviderTest, WithoutAnApiThereAreNoReleases) {
  found.etcd.presence = Presence::absent;
  EXPECT_EQ(look().presence, Presence::absent);
  found.etcd.presence = Presence::present;
  found.host.machines[0].power = Power::off;
  EXPECT_EQ(look().presence, Presence::unknown);
  EXPECT_EQ(found.helm.reason, "the Kubernetes API does not answer: VM demo-cp-01 is off");
  EXPECT_TRUE(tools.calls.empty());
}

TEST_F(HelmProviderTest, ASomebodyElsesReleaseIsLeftAlone) {
  installed().cluster_id = "another-cluster";
  for (const Op& op : std::vector<Op>{InstallRelease{"web"}, UpgradeRelease{"web"}, UninstallRelease{"web", "web"}}) {
    Status status = apply(op);
    ASSERT_FALSE(status) << id_of(op);
    EXPECT_EQ(status.error().kind, ErrorKind::refused) << id_of(op);
    EXPECT_EQ(status.error().detail, "not-ours") << id_of(op);
  }
  EXPECT_TRUE(tools.changes().empty());
}

TEST_F(HelmProviderTest, AFailedFirstInstallIsDoneAgainInItsPlace) {
  installed().status = "failed";
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(tools.releases.at("web").status, "deployed");
}

TEST_F(HelmProviderTest, AFailedFirstInstallRunsTheHooksOfAnInstallAgainWhereItMadeNothingYet) {
  const json claim = {{"kind", "PersistentVolumeClaim"}, {"metadata", {{"name", "data"}, {"namespace", "web"}}}};
  installed();
  const json all_that_was_made = tools.objects;
  for (const auto& [lives, hooks] :
       {std::pair(json::array(), "install"), {all_that_was_made, "upgrade"}, {json::array({claim}), "upgrade"}}) {
    tools.releases.at("web").status = "failed";
    tools.releases.at("web").revision = 1;
    tools.objects = lives;
    ASSERT_TRUE(apply(UpgradeRelease{"web"}));
    EXPECT_EQ(tools.hooks_run, hooks) << lives;
  }
}

TEST_F(HelmProviderTest, UninstallingWaitsUntilNoDefinitionTerminates) {
  installed();
  tools.definitions_terminate_for = 1;
  ASSERT_TRUE(apply(UninstallRelease{"web", "web"}));
  EXPECT_EQ(waits, Lines{"the custom resource definition gadgets.example.org is still terminating"});
}

/// Until somebody stops it.
Status wait_a_moment(HelmProviderTest& stage) {
  std::stop_source stop;
  std::jthread stopper([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    stop.request_stop();
  });
  return stage.apply(AwaitRelease{"web"}, stop.get_token());
}

TEST_F(HelmProviderTest, AwaitingTellsWhyTheNamespaceMayRefuseThePods) {
  tools.manifest +=
      "---\napiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: agent}\n"
      "spec: {template: {spec: {containers: [], volumes: [{name: d, hostPath: {path: /d}}]}}}\n";
  const std::string refusal =
      "the release's pods use hostPath, which the namespace web may refuse: add podSecurity: privileged to the addon "
      "web";
  EXPECT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(waits.back(), refusal) << "also where nobody waits for them";
  waits.clear();
  tools.objects.push_back(deployment(0));
  EXPECT_FALSE(wait_a_moment(*this));
  EXPECT_EQ(waits, Lines{"Deployment web/web: 0 of 1 ready; " + refusal});
  waits.clear();
  found.kubernetes.namespaces = {{"web", true}};
  EXPECT_FALSE(wait_a_moment(*this));
  EXPECT_EQ(waits, Lines{"Deployment web/web: 0 of 1 ready"}) << "somebody labelled it";
}

TEST_F(HelmProviderTest, AwaitingTellsWhatIsNotReady) {
  installed();
  tools.objects.push_back(deployment(0));
  Status status = wait_a_moment(*this);
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().kind, ErrorKind::cancelled);
  EXPECT_EQ(waits, Lines{"Deployment web/web: 0 of 1 ready"});
  tools.objects.back() = deployment(1);
  EXPECT_TRUE(apply(AwaitRelease{"web"}));
  tools.releases.clear();
  Status absent = apply(AwaitRelease{"web"});
  ASSERT_FALSE(absent);
  EXPECT_EQ(absent.error().message, "release web does not exist");
}

TEST_F(HelmProviderTest, AFailingHelmIsRejectedWithItsMessageAndWithoutSecrets) {
  tools.next_helm = {1, "", "Error: execution error at (web/all.yaml:1:2): the password hunter2 is no good\n"};
  Status status = apply(InstallRelease{"web"});
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().kind, ErrorKind::rejected);
  EXPECT_EQ(status.error().message,
            "installing the release web: execution error at (web/all.yaml:1:2): the password (secret) is no good; fix "
            "the addon's Helm values in the cluster file");
  EXPECT_EQ(status.error().detail.find("hunter2"), std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(credentials() / "values-web.yaml"));
}

TEST_F(HelmProviderTest, ACutOffHelmLeavesItsOutcomeUnknownAndTheNextApplyLooks) {
  tools.next_helm_is_cut_off = true;
  Status status = apply(InstallRelease{"web"});
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().kind, ErrorKind::outcome_unknown);
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(tools.releases.at("web").revision, 1);
}

TEST_F(HelmProviderTest, CancelledIsCancelled) {
  std::stop_source stop;
  stop.request_stop();
  Status status = apply(InstallRelease{"web"}, stop.get_token());
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().kind, ErrorKind::cancelled);
  EXPECT_TRUE(tools.calls.empty());
}

}  // namespace
}  // namespace tbx
