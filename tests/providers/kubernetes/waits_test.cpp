// Waits and drains: what is told while it is not so, and how they end.
#include <gtest/gtest.h>

#include "providers/store/credentials.h"
#include "tests/support/fakes/kubernetes_stage.h"
#include "tests/support/worlds/recorded.h"

namespace tbx {
namespace {

using nlohmann::json;
using test::KubernetesStage;
using Told = std::vector<std::string>;

constexpr const char* drain_call =
    "kubectl drain demo-worker-01 --ignore-daemonsets --delete-emptydir-data --timeout=5s";

constexpr const char* kubeconfig_of_talos =
    "clusters:\n  - name: demo\n    cluster:\n      server: https://10.77.0.2:6443\n"
    "      certificate-authority-data: eA==\n";

json condition(const std::string& message) {
  return json::array({{{"type", "Ready"}, {"status", "False"}, {"message", message}}});
}

TEST(KubernetesWaits, SayWhatANodeLacksUntilItIsReady) {
  KubernetesStage stage;
  json& node = *stage.kubernetes.find("Node", "", "demo-cp-01");
  json ready = node["status"]["conditions"];
  node["status"]["conditions"] = condition("reason:NetworkPluginNotReady message: cni plugin not initialized");
  int looks = 0;
  stage.kubernetes.before_call = [&](const ToolCall&) {
    ++looks;
    if (looks == 3) node["status"]["conditions"] = condition("PLEG is not healthy");
    if (looks == 5) node["status"]["conditions"] = ready;
  };
  EXPECT_TRUE(stage.apply(AwaitNode{"demo-cp-01"}));
  EXPECT_EQ(stage.told,
            (Told{"the Node is NotReady: its network is not ready yet", "the Node is NotReady: PLEG is not healthy"}));
}

/// What is told while the worker's kubelet has not registered, after Talos looked like `seen` when the round began.
Told told_before_registration(const TalosNode& seen) {
  KubernetesStage stage;
  stage.found.talos["demo-worker-01"] = seen;
  stage.kubernetes.failures["kubectl get nodes demo-worker-01"] =
      recorded_output("kubectl-1.35.4/failure/not-found", 1);
  stage.kubernetes.before_call = [&, looks = 0](const ToolCall&) mutable {
    if (++looks == 2) stage.kubernetes.failures.clear();
  };
  EXPECT_TRUE(stage.apply(AwaitNode{"demo-worker-01"}));
  return stage.told;
}

TEST(KubernetesWaits, SayOfAKubeletThatHasNotRegisteredOnlyWhatIsStillTrue) {
  TalosNode was_off;
  was_off.presence = Presence::absent;
  was_off.reason = "VM demo-worker-01 is off";
  EXPECT_EQ(told_before_registration(was_off), Told{"the node's kubelet has not registered a Node yet"});
  TalosNode unreached;
  unreached.presence = Presence::present;
  unreached.stage = TalosStage::running;
  unreached.reason = "demo-cp-01 does not reach it";
  EXPECT_EQ(told_before_registration(unreached),
            Told{"the node's kubelet has not registered a Node yet: demo-cp-01 does not reach it"});
}

TEST(KubernetesWaits, TakeNoNodeOfAnotherMachineForTheOne) {
  KubernetesStage stage;
  (*stage.kubernetes.find("Node", "", "demo-cp-01"))["status"]["nodeInfo"]["systemUUID"] = "bios-9";
  stage.kubernetes.before_call = [&, looks = 0](const ToolCall&) mutable {
    if (++looks == 3) stage.stop.request_stop();
  };
  Status status = stage.apply(AwaitNode{"demo-cp-01"});
  EXPECT_EQ(
      status.error(),
      (Error{
          ErrorKind::cancelled,
          "interrupted while waiting for demo-cp-01: Kubernetes still shows the Node of an earlier VM with this name",
          ""}));
}

TEST(KubernetesWaits, GiveUpAMachineThatIsOff) {
  KubernetesStage stage;
  stage.found.host.machines[0].power = Power::off;
  EXPECT_EQ(stage.apply(AwaitNode{"demo-cp-01"}).error().message, "VM demo-cp-01 is off");
  EXPECT_EQ(stage.apply(AwaitNode{"demo-worker-09"}).error().message, "VM demo-worker-09 does not exist");
  EXPECT_EQ(stage.apply(AwaitApi{"demo"}).error().message, "the Kubernetes API can't answer: VM demo-cp-01 is off");
}

TEST(KubernetesWaits, LookAtTheHostAgainWhereTheApiIsNowhere) {
  KubernetesStage stage;
  Observed now = stage.found;
  stage.found.host.machines[0].dhcp_address = "";
  ApplyContext context{stage.spec, stage.found, [&](const std::string& what) { stage.told.push_back(what); },
                       [&](Observed& found) { found = now; }};
  EXPECT_TRUE(stage.provider.apply(AwaitApi{"demo"}, context, {}));
  EXPECT_EQ(stage.told, Told{"demo-cp-01 has no address from DHCP yet"});
}

TEST(KubernetesWaits, FetchAKubeconfigFromTalosBeforeThereIsOne) {
  KubernetesStage stage;
  std::filesystem::path kubeconfig = stage.place.credentials() / "kubeconfig";
  std::filesystem::remove(kubeconfig);
  stage.kubernetes.talos_kubeconfig = kubeconfig_of_talos;
  EXPECT_TRUE(stage.apply(AwaitApi{"demo"}));
  EXPECT_EQ(CredentialReader(stage.place.credentials()).observe().kubeconfig_server,
            "https://" + stage.place.address() + ":6443");
  const std::string node_address = stage.found.host.machines[0].mark.node_address;
  EXPECT_EQ(stage.kubernetes.calls,
            (Told{"talosctl --talosconfig " + (stage.place.credentials() / "talosconfig").generic_string() + " -e " +
                      stage.place.address() + " -n " + node_address + " kubeconfig --merge=false --force -",
                  "kubectl get --raw=/readyz"}));
}

TEST(KubernetesWaits, FetchAnotherKubeconfigOnceWhereTheApiDoesNotTakeTheFirst) {
  KubernetesStage stage;
  stage.kubernetes.talos_kubeconfig = kubeconfig_of_talos;
  stage.kubernetes.failures["kubectl get --raw=/readyz"] = {
      1, "", "error: You must be logged in to the server (Unauthorized)\n"};
  Status status = stage.apply(AwaitApi{"demo"});
  EXPECT_EQ(status.error().kind, ErrorKind::rejected);
  EXPECT_EQ(stage.kubernetes.calls.size(), 3U) << "asked, fetched, asked again";
}

TEST(KubernetesWaits, FetchAKubeconfigThatCantBeReadOnlyOnce) {
  KubernetesStage stage;
  std::filesystem::remove(stage.place.credentials() / "kubeconfig");
  stage.kubernetes.talos_kubeconfig = "server: https://10.77.0.11:6443\ncertificate-authority-data: [";
  EXPECT_EQ(stage.apply(AwaitApi{"demo"}).error(),
            (Error{ErrorKind::rejected, "the kubeconfig from demo-cp-01 can't be read", ""}));
}

TEST(KubernetesWaits, TakeNoKubeconfigThatNamesNoCluster) {
  KubernetesStage stage;
  std::filesystem::remove(stage.place.credentials() / "kubeconfig");
  stage.kubernetes.talos_kubeconfig = "renamed existing context to admin@demo-1\n";
  EXPECT_EQ(stage.apply(AwaitApi{"demo"}).error(),
            (Error{ErrorKind::malformed_answer,
                   "tbx can't read talosctl's answer: its kubeconfig does not have exactly one cluster", ""}));
  EXPECT_FALSE(std::filesystem::exists(stage.place.credentials() / "kubeconfig"));
}

TEST(KubernetesWaits, NameTheCheckThatKeepsTheApiFromBeingReady) {
  KubernetesStage stage;
  stage.kubernetes.failures["kubectl get --raw=/readyz"] = {
      1, "",
      "Error from server (InternalError): an error on the server (\"[+]ping ok\\n[-]etcd-readiness failed: reason "
      "withheld\\nreadyz check failed\") has prevented the request from succeeding\n"};
  stage.kubernetes.before_call = [&, looks = 0](const ToolCall&) mutable {
    if (++looks == 3) stage.kubernetes.failures.clear();
  };
  EXPECT_TRUE(stage.apply(AwaitApi{"demo"}));
  EXPECT_EQ(stage.told, Told{"the API server is starting (etcd-readiness is not ready)"});
}

TEST(KubernetesWaits, KnowALostNodeByItsSilence) {
  KubernetesStage stage;
  json& node = *stage.kubernetes.find("Node", "", "demo-worker-01");
  stage.kubernetes.before_call = [&, looks = 0](const ToolCall&) mutable {
    if (++looks == 2) node["status"]["conditions"][0]["status"] = "Unknown";
  };
  EXPECT_TRUE(stage.apply(AwaitNodeLost{"demo-worker-01"}));
  EXPECT_EQ(
      stage.told,
      Told{"the Node is still Ready, although its VM is gone: if a copy of the VM runs on another host, turn it off"});
}

TEST(KubernetesDrain, SaysWhatKeepsPodsUntilTheyAreGone) {
  KubernetesStage stage;
  stage.kubernetes.drains = {recorded_output("kubectl-1.35.4/drain/blocked", 1),
                             recorded_output("kubectl-1.35.4/drain/blocked", 1)};
  stage.kubernetes.add({{"kind", "PodDisruptionBudget"},
                        {"metadata", {{"name", "web"}, {"namespace", "store"}}},
                        {"status", {{"disruptionsAllowed", 0}}}});
  std::vector<std::string> calls = stage.calls_of(DrainNode{"demo-worker-01"});
  EXPECT_EQ(std::ranges::count(calls, drain_call), 3);
  EXPECT_EQ(stage.told, (Told{"the node's pods are being evicted",
                              "store/web-kjpwh can't be evicted because of a disruption budget (store/web); "
                              "store/free-kx7vc is still terminating"}));
}

TEST(KubernetesDrain, NamesThemAtItsDeadlineAndWhatToDo) {
  KubernetesStage stage;
  stage.kubernetes.drains = {recorded_output("kubectl-1.35.4/drain/blocked", 1)};
  stage.kubernetes.before_call = [&, drains = 0](const ToolCall& call) mutable {
    if (call.arguments.front() == "drain" && ++drains == 2) stage.stop.request_stop();
  };
  EXPECT_EQ(stage.apply(DrainNode{"demo-worker-01"}).error(),
            (Error{ErrorKind::cancelled,
                   "demo-worker-01 is cordoned, but not drained: store/web-kjpwh can't be evicted because of a "
                   "disruption budget; store/free-kx7vc is still terminating; run more replicas on other nodes or "
                   "relax the disruption budget, and apply again",
                   ""}));
}

TEST(KubernetesDrain, LeavesPodsAloneThatNothingWouldMakeAgain) {
  KubernetesStage stage;
  stage.kubernetes.drains = {recorded_output("kubectl-1.35.4/drain/unmanaged", 1)};
  EXPECT_EQ(stage.apply(DrainNode{"demo-worker-01"}).error(),
            (Error{ErrorKind::rejected,
                   "demo-worker-01 is cordoned, but not drained: default/naked-too, store/naked would be "
                   "lost, because no controller would create them again. Delete the pods that you can lose, for "
                   "example with `kubectl delete pod -n "
                   "default naked-too`, and apply again",
                   ""}));
}

}  // namespace
}  // namespace tbx
