#include "specs/load/value_shapes.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "specs/addons/chart_reference.h"
#include "specs/base/json_place.h"

namespace tbx {
namespace {

using nlohmann::json;

void warn_at(Loading& loading, const WrittenValues& written, const std::string& path, std::string message) {
  const Position at =
      path == written.path ? value_position(written.document, path) : key_position(written.document, path);
  loading.problems.push_back(make_problem(*written.document.source, at, path, std::move(message), Problem::warning));
}

bool begins_step(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool belongs_to_step(char c) { return begins_step(c) || (c >= '0' && c <= '9') || c == '-'; }

/// Splits "grafana.adminPassword" into "grafana" and "adminPassword". Empty if the key is not a path of values.
std::vector<std::string> steps_in(std::string_view key) {
  std::vector<std::string> steps;
  while (true) {
    const std::string_view step = key.substr(0, key.find('.'));
    if (step.empty() || !begins_step(step.front()) || !std::ranges::all_of(step, belongs_to_step)) return {};
    steps.emplace_back(step);
    if (step.size() == key.size()) return steps.size() > 1 ? steps : std::vector<std::string>();
    key.remove_prefix(step.size() + 1);
  }
}

/// Writes the steps as nested YAML: "grafana: {adminPassword: …}".
std::string nested(const std::vector<std::string>& steps) {
  std::string text = steps.front() + ": ";
  for (auto step = steps.begin() + 1; step != steps.end(); ++step) text += "{" + *step + ": ";
  return text + "…" + std::string(steps.size() - 1, '}');
}

/// Some keys with dots are meant as they are: charts use names of files and host names as keys.
bool names_a_file_or_host(const std::string& ending) {
  constexpr std::array<std::string_view, 49> endings{
      "acl",  "alloy", "cfg",        "cnf", "com", "conf", "config", "crt",   "css",   "csv", "dev",  "env",  "groovy",
      "hcl",  "html",  "ini",        "io",  "js",  "json", "key",    "lan",   "local", "lua", "md",   "net",  "org",
      "pem",  "php",   "properties", "py",  "rb",  "rego", "river",  "rules", "sh",    "sql", "star", "test", "tf",
      "tmpl", "toml",  "tpl",        "ts",  "txt", "vcl",  "xml",    "yaml",  "yml",   "zone"};
  return std::ranges::binary_search(endings, ending);
}

/// Whether the user meant the key as a path. `known` holds the known defaults at the same place. At the top level,
/// charts use keys with dots only for files.
bool is_meant_as_path(const std::vector<std::string>& steps, const json& value, const json& known, bool is_at_top) {
  if (at(known, {steps.front()}).is_object()) return true;
  const bool may_be_text_of_file =
      value.is_string() && value.get_ref<const std::string&>().find('\n') != std::string::npos;
  return is_at_top && value.is_primitive() && !may_be_text_of_file && !names_a_file_or_host(steps.back());
}

void check_dots(Loading& loading, const WrittenValues& written, const json& value, const std::string& path,
                const json& known) {
  for (const auto& [key, member] : value.items()) {
    const std::string at = child_path(path, key);
    const bool is_known = known.is_object() && known.contains(key);
    const std::vector<std::string> steps = is_known ? std::vector<std::string>() : steps_in(key);
    if (!steps.empty() && is_meant_as_path(steps, member, known, path == written.path)) {
      warn_at(loading, written, at,
              fmt::format("Helm does not split {} at the dots, so the chart ignores it: write {}", in_quotes(key),
                          nested(steps)));
    } else if (member.is_object() && tbx::at(known, {key}).is_object()) {
      check_dots(loading, written, member, at, tbx::at(known, {key}));
    }
  }
}

/// The path of the Helm values in another tool's Kubernetes object. Empty for an unknown kind.
std::string place_of_values(const std::string& kind) {
  if (kind == "HelmRelease") return "spec.values";
  if (kind == "Application" || kind == "ApplicationSet") return "helm.valuesObject";
  return kind == "HelmChart" || kind == "HelmChartConfig" ? "spec.valuesContent" : "";
}

bool is_kubernetes_object(const json& value) {
  const auto is_text = [&](const char* key) { return value.contains(key) && value[key].is_string(); };
  return is_text("apiVersion") && is_text("kind") && value.contains("metadata");
}

/// The known default values: those of a chart in the user's folder, or those that tbx sets for a known addon.
json known_values(const Loading& loading, const AddonWish& wish) {
  if (!is_local_chart(wish.addon)) return wish.entry == nullptr ? json() : wish.entry->values;
  const std::string name = wish.addon.chart + "/values.yaml";
  const auto bytes = loading.location.read_file(path_beside(loading.location, name));
  if (!bytes) return {};
  const ReadDocuments read = read_yaml(make_source(name, *bytes), DocumentCount::one, always_helm);
  return read.documents.empty() ? json() : read.documents.front().value;
}

}  // namespace

void check_value_shapes(Loading& loading, const AddonWish& wish, const WrittenValues& written) {
  if (is_kubernetes_object(written.value)) {
    const std::string kind = written.value["kind"];
    const std::string place = place_of_values(kind);
    return warn_at(loading, written, written.path,
                   fmt::format("this is a Kubernetes object of the kind {}, not Helm values: write {}", in_quotes(kind),
                               place.empty() ? "only the values" : "only what is below " + place));
  }
  // A chart of the user may contain the known chart as a dependency. Then the values below its name are right.
  const bool is_known_chart = wish.entry != nullptr && wish.entry->addon.chart == wish.addon.chart;
  for (const std::string& name : {wish.addon.name, chart_name(wish.addon)}) {
    if (!is_known_chart || !written.value.contains(name) || !written.value[name].is_object()) continue;
    if (wish.entry->values.contains(name)) continue;
    return warn_at(loading, written, child_path(written.path, name),
                   fmt::format("the chart ignores values nested under the key {}, its own name: move them one level up",
                               in_quotes(name)));
  }
  check_dots(loading, written, written.value, written.path, known_values(loading, wish));
}

}  // namespace tbx
