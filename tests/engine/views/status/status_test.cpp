// `tbx status`: how a cluster is, on one screen.
#include "engine/views/status/status.h"

#include <gtest/gtest.h>

#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

ClusterSpec demo() {
  return test::spec_from(
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: demo}\n"
      "spec:\n  talos: {version: v1.12.4}\n  controlPlane: {count: 1}\n  workers: {count: 2}\n"
      "  addons: [{name: cilium, version: 1.18.0}, {name: metallb, version: 0.16.1}, {name: traefik, version: "
      "37.0.0}]\n"
      "  routes: {web.local: {service: default/web, port: 80}}\n");
}

std::string status_of(const ClusterSpec& wanted, const Observed& found) {
  return status_text(wanted, found, make_plan(wanted, found), {{}, "demo.yaml"});
}

TEST(Status, OfAClusterThatIsWell) {
  Observed found = test::converged_world(demo());
  found.kubernetes.version = "v1.35.2";
  EXPECT_EQ(status_of(demo(), found), R"(demo  Talos v1.12.4, Kubernetes v1.35.2, 3 of 3 VMs running, 3 nodes Ready

Control plane     power    address       Talos            node
  demo-cp-01      running  172.28.17.11  v1.12.4 running  Ready

Workers           power    address       Talos            node
  demo-worker-01  running  172.28.17.12  v1.12.4 running  Ready
  demo-worker-02  running  172.28.17.13  v1.12.4 running  Ready

etcd  1 member, 1 healthy, tolerates 0 failures

Addons
  cilium   1.18.0  ready
  metallb  0.16.1  ready
  traefik  37.0.0  ready

Routes
  http://web.local/  answers (HTTP 200)

Credentials  secrets present, talosconfig present, kubeconfig present

The cluster matches its file: nothing to do.
)");
}

TEST(Status, NamesWhatIsNotWellAndTheCommandThatShowsWhatToDo) {
  Observed found = test::converged_world(demo());
  found.kubernetes.version = "v1.35.2";
  test::lose_machine(found, "demo-worker-02", true);
  found.helm.releases[1].ready = Presence::absent;
  found.helm.releases[1].not_ready = {"Deployment metallb-system/controller: 0 of 1 ready"};
  found.access.probes[0] = {"web.local", false, "connection refused"};
  const std::string text = status_of(demo(), found);
  EXPECT_NE(text.find("  demo-worker-02  absent   -             -                NotReady\n"), std::string::npos);
  EXPECT_NE(text.find("  metallb  0.16.1  not ready: Deployment metallb-system/controller: 0 of 1 ready\n"),
            std::string::npos);
  EXPECT_NE(text.find("  http://web.local/  does not answer (connection refused)\n"), std::string::npos);
  EXPECT_NE(text.find(" actions are needed to match the file. To see the plan:\n  tbx plan demo.yaml\n"),
            std::string::npos)
      << text;
}

TEST(Status, OfAClusterThatNobodyMadeYetIsTheCommandThatMakesIt) {
  Observed found;
  found.host.presence = found.talos_presence = found.kubernetes.presence = Presence::present;
  const std::string text = status_of(demo(), found);
  EXPECT_EQ(text, "demo  does not exist yet\n\nTo create it:\n  tbx apply demo.yaml\n");
}

TEST(Status, SaysWhatRunsAndWhatTheFileWants) {
  const auto first_line = [](const std::map<std::string, std::string>& versions) {
    Observed found = test::converged_world(demo());
    for (const auto& [node, version] : versions) found.talos[node].version = version;
    const std::string text = status_of(demo(), found);
    return text.substr(0, text.find(", Kubernetes"));
  };
  EXPECT_EQ(first_line({}), "demo  Talos v1.12.4");
  EXPECT_EQ(first_line({{"demo-worker-01", "v1.12.3"}}), "demo  Talos v1.12.3 and v1.12.4 (v1.12.4 in the file)");
  EXPECT_EQ(first_line({{"demo-cp-01", "v1.12.3"}, {"demo-worker-01", "v1.12.3"}, {"demo-worker-02", "v1.12.3"}}),
            "demo  Talos v1.12.3 (v1.12.4 in the file)");
}

TEST(Status, TellsOneCauseOnce) {
  const std::string why = "there is no PowerShell";
  Observed found;
  found.host.reason = found.talos_reason = why;
  found.etcd.reason = "the address of demo-cp-01 is unknown: " + why;
  found.kubernetes.reason = found.helm.reason = found.etcd.reason;
  const std::string text = status_of(demo(), found);
  EXPECT_EQ(text.find(why), text.rfind(why)) << text;
  EXPECT_NE(text.find(why), std::string::npos) << text;
}

TEST(Status, SaysThatEtcdsDataIsGoneAndNotThatThereNeverWasAny) {
  const ClusterSpec wanted = test::small_cluster(1, 1);
  Observed found = test::converged_world(wanted);
  test::lose_machine(found, "demo-cp-01", true);
  found.etcd = EtcdState();
  found.etcd.presence = Presence::absent;
  found.kubernetes = KubernetesState();
  found.kubernetes.presence = Presence::absent;
  const std::string text = status_of(wanted, found);
  EXPECT_NE(text.find("no Kubernetes any more"), std::string::npos) << text;
  EXPECT_NE(text.find("etcd  data lost: no control plane has it (tbx plan shows what to do)\n"), std::string::npos)
      << text;
}

TEST(Status, CountsAllControlPlanesWhereEtcdHasNoLeader) {
  const ClusterSpec wanted = test::small_cluster(3, 0);
  Observed found = test::converged_world(wanted);
  found.etcd.has_leader = false;
  found.etcd.members.resize(1);  // without a leader a member tells of itself alone
  test::machine_named(found, "demo-cp-02").power = Power::off;
  test::machine_named(found, "demo-cp-03").power = Power::off;
  const std::string text = status_of(wanted, found);
  EXPECT_NE(text.find("etcd  has lost its quorum: 1 of 3 known control planes runs, and electing a\n"),
            std::string::npos)
      << text;
}

TEST(Status, KeepsItsColumnsWhereNamesAreShorterThanTitles) {
  const ClusterSpec wanted = test::spec_from(
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: a}\nspec: {controlPlane: {count: 1}, workers: {count: "
      "0}}\n");
  EXPECT_NE(status_of(wanted, test::converged_world(wanted))
                .find("\nControl plane  power    address       Talos             node\n"
                      "  a-cp-01      running  172.28.17.11  v1"),
            std::string::npos);
}

TEST(Status, ListsWhatIsOursAndNotInTheFile) {
  const Observed found = test::converged_world(test::small_cluster(1, 2));
  const std::string text = status_of(test::small_cluster(1, 1), found);
  EXPECT_NE(text.find("\nNot in the file "), std::string::npos) << text;
}

TEST(Status, OfALargePoolListsOnlyWhatIsNotWell) {
  const ClusterSpec wanted = test::small_cluster(1, 100);
  Observed found = test::converged_world(wanted);
  test::machine_named(found, "demo-worker-50").power = Power::off;
  const std::string text = status_of(wanted, found);
  EXPECT_NE(text.find("  demo-worker-50   off "), std::string::npos) << text;
  EXPECT_NE(text.find("  99 others are running and Ready\n"), std::string::npos) << text;
}

TEST(Status, SaysWhyASystemIsNotKnown) {
  Observed found = test::converged_world(demo());
  found.helm.presence = Presence::unknown;
  found.helm.reason = "helm did not answer";
  found.helm.releases.clear();
  EXPECT_NE(status_of(demo(), found).find("Addons  unknown: helm did not answer\n  cilium   1.18.0  unknown\n"),
            std::string::npos);
}

}  // namespace
}  // namespace tbx
