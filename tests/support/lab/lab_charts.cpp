#include "tests/support/lab/lab_charts.h"

#include <map>
#include <regex>

#include <fmt/format.h>

namespace tbx::test {

std::string with_charts_of_the_lab(const std::string& spec) {
  static const std::map<std::string, std::string> charts{{"cilium", "cilium"},
                                                         {"metallb", "metallb"},
                                                         {"traefik", "traefik"},
                                                         {"metrics-server", "metrics-server"},
                                                         {"local-path", "local-path-provisioner"},
                                                         {"cert-manager", "cert-manager"},
                                                         {"monitoring", "kube-prometheus-stack"}};
  std::smatch list;
  if (!std::regex_search(spec, list, std::regex("\\n  addons:.*(?:\\n   .*)*"))) return spec;
  std::string addons = std::regex_replace(list.str(), std::regex("chart: \\./charts/"), "chart: ../charts/");
  for (const auto& [name, chart] : charts) {
    const std::string in_flow = fmt::format("name: {}, chart: ./charts/{}", name, chart);
    addons = std::regex_replace(addons, std::regex(fmt::format("name: {}(?=,)", name)), in_flow);
    addons = std::regex_replace(addons, std::regex(fmt::format("- name: {}(?=\\n|$)", name)),
                                fmt::format("- name: {}\n      chart: ./charts/{}", name, chart));
    addons = std::regex_replace(addons, std::regex(fmt::format("(\\[|, |- ){}(?=[,\\]\\n]|$)", name)),
                                fmt::format("$1{{{}}}", in_flow));
  }
  // A chart in a folder has its version in its Chart.yaml, so the spec must not name one.
  const std::regex version_behind(R"((chart: \./charts/[a-z-]+)(?:, |\n +)version: [^,}\n]+)");
  addons = std::regex_replace(addons, version_behind, "$1");
  const std::regex named_in_after("(after: \\[[^\\]]*)\\{name: ([a-z-]+), chart: [^}]*\\}");
  while (std::regex_search(addons, named_in_after)) addons = std::regex_replace(addons, named_in_after, "$1$2");
  return list.prefix().str() + addons + list.suffix().str();
}

}  // namespace tbx::test
