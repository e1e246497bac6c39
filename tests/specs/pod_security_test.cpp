// Tests charts whose pods use the host. Only a privileged namespace admits such pods.
#include <gtest/gtest.h>

#include <fmt/format.h>

#include <fstream>

#include "engine/plan/plan.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/texts/plan_words.h"
#include "tests/support/worlds/converged_world.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

/// The problems that tbx reports for a local chart with this one template.
Lines said_of(const std::string& chart_template, const std::string& more_keys = "") {
  const TemporaryFolder folder;
  std::filesystem::create_directories(folder / "own/templates");
  const auto write = [&](const char* name, const std::string& text) { std::ofstream(folder / name) << text; };
  write("own/Chart.yaml", "name: own\n");
  write("own/templates/agent.yaml", chart_template);
  write("cluster.yaml", beginning + "  addons: [{name: own, chart: ./own" + more_keys + "}]\n");
  Lines lines;
  for (const Problem& problem : load_cluster_file(folder / "cluster.yaml").problems) {
    lines.push_back(fmt::format("{}:{}: {}", problem.line, problem.column, problem.message));
  }
  return lines;
}

std::string daemon(const std::string& pod) {
  return "apiVersion: apps/v1\nkind: DaemonSet\nmetadata:\n  name: {{ .Release.Name }}\n  labels:\n"
         "    {{- include \"own.labels\" . | nindent 4 }}\nspec:\n  template:\n    spec:\n" +
         pod;
}

const std::string containers = "      containers: [{name: a, image: \"{{ .Values.image }}\"}]\n";

TEST(PodSecurity, ValidationWarnsOfALocalChartThatNeedsAPrivilegedNamespace) {
  const auto needs = [](const std::string& used) {
    return Lines{
        fmt::format("5:31: the pods of this chart use {}, which Pod Security forbids in the namespace own (level "
                    "baseline): add podSecurity: privileged, unless you have labelled the namespace yourself",
                    used)};
  };
  const std::string path = containers + "      volumes: [{name: d, hostPath: {path: /var/lib/a}}]\n";
  const std::vector<std::pair<std::string, Lines>> cases{
      {daemon(path), needs("hostPath")},
      {daemon(containers + "      hostNetwork: true\n"), needs("hostNetwork")},
      {daemon("      containers: [{name: a, securityContext: {privileged: true}}]\n"), needs("privileged containers")},
      {daemon("      containers: [{name: a, securityContext: {capabilities: {add: [CHOWN, NET_ADMIN]}}}]\n"),
       needs("the capability NET_ADMIN")},
      {daemon("      containers: [{name: a, ports: [{containerPort: 80, hostPort: 80}]}]\n"), needs("hostPort")},
      {"kind: CronJob\nspec: {jobTemplate: {spec: {template: {spec: {containers: [], hostPID: true}}}}}\n",
       needs("hostPID")},
      {"kind: ConfigMap\n---\n" + daemon(path), needs("hostPath")},
      // These templates need no privileges, may not be rendered, or contain no pod.
      {daemon(containers), {}},
      {daemon(containers + "      hostNetwork: false\n"), {}},
      {daemon(containers + "      hostNetwork: {{ .Values.hostNetwork }}\n"), {}},
      {daemon(containers + "      {{- if .Values.host }}\n      hostNetwork: true\n      {{- end }}\n"), {}},
      {daemon("      containers: [{name: a, securityContext: {capabilities: {add: [NET_BIND_SERVICE]}}}]\n"), {}},
      {"kind: PersistentVolume\nspec: {hostPath: {path: /var/lib/a}}\n", {}},
      {"kind: Namespace\nmetadata: {name: own, labels: {pod-security.kubernetes.io/enforce: privileged}}\n---\n" +
           daemon(path),
       {}},
      {"{{ fail \"no YAML\" }}: [", {}},
  };
  for (const auto& [chart_template, problems] : cases) EXPECT_EQ(said_of(chart_template), problems) << chart_template;
  EXPECT_EQ(said_of(daemon(path), ", podSecurity: privileged"), Lines{});
  EXPECT_EQ(said_of(daemon(path), ", namespace: kube-system"), Lines{}) << "Talos exempts it";
  EXPECT_EQ(said_of(daemon(path), ", namespace: monitoring}, {name: monitoring"), Lines{}) << "it is privileged anyway";
}

TEST(PodSecurity, ThePodSecurityLevelComesFromTheClusterFileOrTheAddonCatalogue) {
  const auto is_privileged = [](const std::string& addon) {
    const Files files{{"own/Chart.yaml", "name: own"}};
    return spec_of(load_keys("addons: [metallb, {" + addon + "}]", files)).addons.back().namespace_privileged;
  };
  EXPECT_TRUE(is_privileged("name: own, chart: ./own, podSecurity: privileged"));
  EXPECT_FALSE(is_privileged("name: own, chart: ./own, podSecurity: baseline"));
  EXPECT_FALSE(is_privileged("name: own, chart: ./own"));
  EXPECT_TRUE(is_privileged("name: monitoring"));
  EXPECT_FALSE(is_privileged("name: traefik"));
  EXPECT_TRUE(is_privileged("name: traefik, values: {service: {enabled: false}, ports: {web: {hostPort: 80}}}"));
  EXPECT_FALSE(
      is_privileged("name: traefik, values: {service: {spec: {type: NodePort}}, ports: {web: {nodePort: 30080}}}"));
}

TEST(PodSecurity, RaisingThePodSecurityLevelUpdatesOnlyTheNamespace) {
  const auto cluster = [](const std::string& keys) {
    return spec_of(load_keys("addons: [{name: own, chart: 'oci://r.example.org/own', version: 1.0.0" + keys + "}]"));
  };
  for (const std::string place : {"", ", namespace: default"}) {
    const Observed found = converged_world(cluster(place));
    EXPECT_TRUE(make_plan(cluster(place), found).converged());
    const Plan plan = make_plan(cluster(place + ", podSecurity: privileged"), found);
    ASSERT_EQ(plan.actions.size(), 1U);
    EXPECT_EQ(id_of(plan.actions.front()), place.empty() ? "apply-namespace/own" : "apply-namespace/default");
  }
}

}  // namespace
}  // namespace tbx::test
