#include "specs/spec_json.h"

#include <nlohmann/json.hpp>

#include "specs/base/sha256.h"
#include "specs/quantity.h"

namespace tbx {

using nlohmann::json;

NLOHMANN_JSON_SERIALIZE_ENUM(Role, {{Role::control_plane, "control-plane"}, {Role::worker, "worker"}})
NLOHMANN_JSON_SERIALIZE_ENUM(TaintEffect, {{TaintEffect::no_schedule, "NoSchedule"},
                                           {TaintEffect::prefer_no_schedule, "PreferNoSchedule"},
                                           {TaintEffect::no_execute, "NoExecute"}})
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Taint, key, value, effect)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NodeSpec, name, role, pool, number, cpu_count, memory_mib, disk_gib, labels, taints,
                                   patches, schedulable, is_protected, max_unavailable)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ReadyGate, kind, namespace_name, name)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(AddonSpec, name, chart, repo, version, namespace_name, namespace_privileged, is_cni,
                                   owns_custom_resource_definitions, values, after, ready, needs_load_balancer,
                                   is_load_balancer, is_ingress)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RouteSpec, host, dashboard, service_namespace, service, port, path, addon, user,
                                   password_hint, served_by_ingress_itself)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NetworkSpec, node_subnet, pod_subnet, service_subnet)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HypervSpec, switch_name, path, iso_path)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClusterSpec, name, talos_version, schematic, arch, kubernetes_version, hyperv,
                                   network, nodes, is_protected, protected_nodes, addons, metallb_pool, routes,
                                   deadline_seconds)

/// A whole number as such, any other as a text: "500m".
json json_of_thousandths(std::int64_t thousandths) {
  const std::string number = number_of_thousandths(thousandths);
  return number.ends_with('m') ? json(number) : json::parse(number);
}

void to_json(json& document, const AcceptedField& accepted) {
  document = {{"thing", accepted.thing},
              {"field", accepted.field},
              {"lowest", json_of_thousandths(accepted.lowest)},
              {"highest", json_of_thousandths(accepted.highest)},
              {"until", accepted.until},
              {"why", accepted.why}};
}

void from_json(const json& document, AcceptedField& accepted) {
  document.at("thing").get_to(accepted.thing);
  document.at("field").get_to(accepted.field);
  accepted.lowest = thousandths_in_json(document.at("lowest").dump()).value_or(0);
  accepted.highest = thousandths_in_json(document.at("highest").dump()).value_or(0);
  document.at("until").get_to(accepted.until);
  document.at("why").get_to(accepted.why);
}

// Fields that were added after the first release are left out while they have their default.

std::string to_canonical_json(const ClusterSpec& spec) {
  json document = spec;
  // Digests in saved plans were computed with these two, which always had the same values.
  document["hyperv"].update({{"via", "local"}, {"host", ""}});
  if (spec.starts_from_iso) document["starts_from_iso"] = true;
  if (spec.network.has_own_switch) document["network"]["has_own_switch"] = true;
  if (!spec.protected_empty_pools.empty()) document["protected_empty_pools"] = spec.protected_empty_pools;
  if (!spec.accepted.empty()) document["accepted"] = spec.accepted;
  for (std::size_t i = 0; i < spec.addons.size(); ++i) {
    const auto& written = spec.addons[i].written_after;
    if (!written.empty()) document["addons"][i]["written_after"] = written;
  }
  return document.dump();
}

tl::expected<ClusterSpec, std::string> from_canonical_json(std::string_view text) {
  try {
    const json document = json::parse(text);
    ClusterSpec spec;
    from_json(document, spec);  // get<ClusterSpec>() does not compile when all of specs/ is one unit
    spec.starts_from_iso = document.value("starts_from_iso", false);
    spec.network.has_own_switch = document.at("network").value("has_own_switch", false);
    document.value("protected_empty_pools", json::array()).get_to(spec.protected_empty_pools);
    document.value("accepted", json::array()).get_to(spec.accepted);
    for (std::size_t i = 0; i < spec.addons.size(); ++i) {
      document.at("addons").at(i).value("written_after", json::array()).get_to(spec.addons[i].written_after);
    }
    return spec;
  } catch (const json::exception& error) {
    return tl::unexpected(std::string("the cluster settings in this file are incomplete or damaged: ") + error.what());
  }
}

std::string spec_digest(const ClusterSpec& spec) { return "sha256:" + sha256_hex(to_canonical_json(spec)); }

}  // namespace tbx
