// Tests the warnings about values that Helm accepts silently but no chart reads.
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

/// The problems that tbx reports for an addon's values, which begin in line 6 at column 13.
Lines said_of(const std::string& addon, const std::string& values, const Files& files = {}) {
  return problems_in(fmt::format("addons:\n  - {{{}, values: {{{}}}}}", addon, values), files);
}

/// Strips the file positions from the problems.
Lines messages(Lines problems) {
  for (std::string& problem : problems) problem.erase(0, problem.find("warning: "));
  return problems;
}

Lines one_key(const std::string& key, const std::string& form) {
  return {fmt::format("warning: Helm does not split \"{}\" at the dots, so the chart ignores it: write {}", key, form)};
}

constexpr const char* other = "name: app, chart: app, repo: https://example.org, version: 1.0.0";

TEST(ValueShapes, ADottedKeyInHelmValuesGetsAWarningWithItsNestedForm) {
  struct Row {
    std::string addon;
    std::string values;
    Lines messages;
  };
  for (const Row& row : std::vector<Row>{
           {"name: monitoring", "grafana.adminPassword: s3cret",
            one_key("grafana.adminPassword", "grafana: {adminPassword: …}")},
           {"name: monitoring", "prometheus: {prometheusSpec.retention: 1d}",
            one_key("prometheusSpec.retention", "prometheusSpec: {retention: …}")},
           {"name: monitoring", "prometheus.prometheusSpec: {retention: 1d}",
            one_key("prometheus.prometheusSpec", "prometheus: {prometheusSpec: …}")},
           {"name: metallb", "speaker.frr.enabled: false",
            one_key("speaker.frr.enabled", "speaker: {frr: {enabled: …}}")},
           {"name: cilium", "hubble: {relay.enabled: false}", one_key("relay.enabled", "relay: {enabled: …}")},
           {other, "image.tag: v1", one_key("image.tag", "image: {tag: …}")},
           {"name: own, chart: ./own", "web: {image.tag: v1}", one_key("image.tag", "image: {tag: …}")}}) {
    const Files files{{"own/Chart.yaml", "name: own"}, {"own/values.yaml", "web: {image: {tag: v0}}"}};
    EXPECT_EQ(messages(said_of(row.addon, row.values, files)), row.messages) << row.values;
  }
}

TEST(ValueShapes, HelmValueKeysThatLegitimatelyContainDotsGetNoWarning) {
  const Files files{{"own/Chart.yaml", "name: own"}, {"own/values.yaml", "app.mode: fast"}};
  for (const auto& [addon, values] : std::vector<std::pair<std::string, std::string>>{
           {"name: monitoring", "grafana: {grafana.ini: {server: {root_url: http://g}}}"},
           {"name: monitoring", "grafana: {datasources: {datasources.yaml: {apiVersion: 1}}}"},
           {"name: monitoring", "grafana: {podAnnotations: {prometheus.io/scrape: 'true', team.name: a}}"},
           {"name: monitoring", "prometheus: {prometheusSpec: {nodeSelector: {kubernetes.io/os: linux, a.b: c}}}"},
           {other, "grafana.ini: {server: {root_url: http://g}}"},
           {other, "nginx.conf: 'worker_processes 1;'"},
           {other, "prometheus.yml: x"},
           {other, "shop.example.org: web"},
           {other, "settings.main: {a: 1}"},
           {other, "podLabels: {app.name: x}"},
           {other, "configs: {cm: {timeout.reconciliation: 180s}}"},
           {other, "kubernetes.io/ingress: x"},
           {other, "\"1.2\": x"},
           {"name: own, chart: ./own", "app.mode: slow"}}) {
    EXPECT_EQ(said_of(addon, values, files), Lines{}) << values;
  }
}

TEST(ValueShapes, ValidationWarnsOfAKubernetesObjectGivenAsHelmValues) {
  const auto said_of_file = [](const std::string& text) {
    return problems_in("addons: [{name: monitoring, valuesFile: v.yaml}]", {{"v.yaml", text}});
  };
  const std::string release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a}\n";
  EXPECT_EQ(said_of_file(release + "spec: {values: {grafana: {adminPassword: x}}}\n"),
            Lines{"v.yaml:1:1: warning: this is a Kubernetes object of the kind \"HelmRelease\", not Helm values: "
                  "write only what is below spec.values"});
  for (const auto& [kind, place] :
       std::vector<std::pair<std::string, std::string>>{{"Application", "only what is below helm.valuesObject"},
                                                        {"HelmChartConfig", "only what is below spec.valuesContent"},
                                                        {"ConfigMap", "only the values"}}) {
    const Lines said = said_of_file("apiVersion: v1\nkind: " + kind + "\nmetadata: {name: a}\n");
    ASSERT_EQ(said.size(), 1U) << kind;
    EXPECT_TRUE(said.front().ends_with("not Helm values: write " + place)) << said.front();
  }
  EXPECT_EQ(said_of_file("kind: DaemonSet\ngrafana: {replicas: 1}\n"), Lines{}) << "some charts have such a value";
}

TEST(ValueShapes, ValidationWarnsOfHelmValuesNestedUnderTheChartsOwnName) {
  const auto own_name = [](const std::string& name) {
    return Lines{fmt::format(
        "warning: the chart ignores values nested under the key \"{}\", its own name: move them one level up", name)};
  };
  EXPECT_EQ(messages(said_of("name: metallb", "metallb: {speaker: {}}")), own_name("metallb"));
  EXPECT_EQ(messages(said_of("name: monitoring", "kube-prometheus-stack: {grafana: {replicas: 2}}")),
            own_name("kube-prometheus-stack"));
  EXPECT_EQ(messages(said_of("name: local-path", "local-path-provisioner: {replicaCount: 2}")),
            own_name("local-path-provisioner"));
  EXPECT_EQ(said_of(other, "app: {replicas: 2}"), Lines{}) << "a chart that tbx does not know may have that";
  const Files umbrella{{"own/Chart.yaml", "name: own"}};
  EXPECT_EQ(said_of("name: metrics-server, chart: ./own", "metrics-server: {replicas: 2}", umbrella), Lines{});
}

}  // namespace
}  // namespace tbx::test
