#include "providers/helm/release_gates.h"

#include <algorithm>
#include <array>

#include "providers/helm/tool/rendered_objects.h"
#include "specs/addons/catalogue.h"
#include "specs/base/json_place.h"

namespace tbx {

namespace {

using nlohmann::json;

constexpr std::array<std::string_view, 8> kinds_to_wait_for{
    "APIService", "Alertmanager", "DaemonSet", "Deployment", "Prometheus", "PrometheusAgent", "Service", "StatefulSet"};

/// What Prometheus' operator puts before the name of such an object to name the StatefulSet that it makes of it.
std::string made_by_operator(const std::string& kind) {
  if (kind == "PrometheusAgent") return "prom-agent-";
  return kind == "Prometheus" ? "prometheus-" : kind == "Alertmanager" ? "alertmanager-" : "";
}

/// Other Services have no address to wait for.
bool is_gate(const json& object) {
  return text_at(object, {"kind"}) != "Service" || text_at(object, {"spec", "type"}) == "LoadBalancer";
}

ReadyGate gate_of(const json& object, const ReleaseRecord& record) {
  const ObjectName name = object_name(object);
  if (name.kind == "APIService") return {name.kind, "", name.name};
  const std::string namespace_name = name.namespace_name.empty() ? record.namespace_name : name.namespace_name;
  const std::string prefix = made_by_operator(name.kind);
  const bool is_on_each_node = text_at(object, {"spec", "mode"}) == "DaemonSet";
  const std::string made = is_on_each_node ? "DaemonSet" : "StatefulSet";
  return {prefix.empty() ? name.kind : made, namespace_name, prefix + name.name};
}

}  // namespace

std::vector<ReadyGate> release_gates(const AddonSpec& addon, const ReleaseRecord& record) {
  const std::vector<ReadyGate> expected = expected_gates(addon, json::parse(addon.values));
  const auto objects = parse_manifest(record.manifest, kinds_to_wait_for);
  if (expected.empty() || !objects || objects->empty()) return addon.ready;
  std::vector<ReadyGate> gates;
  for (const json& object : *objects) {
    if (is_gate(object)) gates.push_back(gate_of(object, record));
  }
  for (const ReadyGate& gate : addon.ready) {
    const bool is_known = std::ranges::count(expected, gate) != 0 || std::ranges::count(gates, gate) != 0;
    if (!is_known) gates.push_back(gate);
  }
  return gates;
}

}  // namespace tbx
