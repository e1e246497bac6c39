// Chooses the rules that check a step which changes Kubernetes, Helm releases or files on the user's own machine.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/pod_network.h"
#include "engine/ops/visit_ops.h"
#include "engine/rules/host_rules.h"
#include "engine/rules/identity_rules.h"
#include "engine/rules/membership_rules.h"
#include "engine/rules/policy_parts.h"
#include "engine/rules/version_rules.h"
#include "specs/addons/catalogue.h"
#include "specs/base/find_sorted.h"

namespace tbx {

namespace {

Verdict check(const Asked& asked, const UpgradeKubernetes& op) {
  if (auto verdict = why_not_upgrade_with_alarm(asked)) return verdict;
  return why_not_upgrade_kubernetes(asked, op);
}

Verdict release_is_ours(const Asked& asked, const std::string& name) {
  const Release* release = release_named(asked.found.helm, name);
  if (release == nullptr || release->ours) {
    note_passed(asked.passed, "not-ours", [&] {
      return release == nullptr ? fmt::format("there is no Helm release named {} yet", name)
                                : fmt::format("the Helm release {} has this cluster's label, so tbx made it", name);
    });
    return std::nullopt;
  }
  return Refusal{"not-ours", fmt::format("a Helm release named {} already exists in the namespace {}, and tbx did not "
                                         "make it: uninstall it, or give the addon another name",
                                         name, release->namespace_name)};
}

Verdict check(const Asked& asked, const InstallRelease& op) {
  const AddonSpec* addon = wanted_addon(asked.wanted, op.target);
  if (addon != nullptr && addon->is_cni && has_network_of_talos(asked.wanted, asked.found)) {
    return Refusal{"one-disruption",
                   fmt::format("this cluster's pods already use the network that Talos installed (Flannel by default), "
                               "and a second network would give two pods the same address: take {} out of the file's "
                               "addons. Only a new cluster can use it",
                               op.target)};
  }
  return release_is_ours(asked, op.target);
}
Verdict check(const Asked& asked, const UpgradeRelease& op) { return release_is_ours(asked, op.target); }
Verdict check(const Asked& asked, const UnlockRelease& op) { return release_is_ours(asked, op.target); }

Verdict check(const Asked& asked, const UninstallRelease& op) {
  const Release* release = release_named(asked.found.helm, op.target);
  if (release != nullptr && is_cni_chart(release->chart)) {
    return Refusal{"one-disruption", fmt::format("{0} is the cluster's pod network, and tbx never removes it from a "
                                                 "running cluster: put {0} back into the file's addons",
                                                 op.target)};
  }
  note_passed(asked.passed, "one-disruption",
              [&] { return fmt::format("{} is not the cluster's pod network", op.target); });
  return release_is_ours(asked, op.target);
}

/// A Node is deleted only if it is the planned one, and no VM that tbx did not make is behind it.
Verdict check(const Asked& asked, const DeleteNode& op) {
  const KubernetesNode* node = kubernetes_node(asked.found.kubernetes, op.target);
  if (node == nullptr) {
    return std::nullopt;
  }
  if (node->system_uuid != op.system_uuid) {
    return Refusal{
        "identity",
        fmt::format(
            "the Node {} was replaced: its system UUID is {} now, and was {} when the plan was made. Make a new plan",
            op.target, node->system_uuid, op.system_uuid)};
  }
  if (!node->system_uuid.empty()) {
    for (const Machine* machine : asked.ours.known_by(node->system_uuid)) {
      if (!asked.ours.is_ours(*machine)) {
        return Refusal{"not-ours", foreign_machine_reason(asked, *machine)};
      }
    }
  }
  note_passed(asked.passed, "identity",
              [&] { return fmt::format("the Node still has the system UUID {}, as planned", op.system_uuid); });
  return host_must_be_known(asked);
}

Verdict route_is_ours(const Asked& asked, const std::string& host) {
  const RouteState* route = find_sorted(asked.found.kubernetes.routes, &RouteState::host, host);
  if (route == nullptr || route->ours) {
    note_passed(asked.passed, "not-ours", [&] {
      return route == nullptr ? fmt::format("no route for {} exists yet", host)
                              : fmt::format("tbx made the route for {}", host);
    });
    return std::nullopt;
  }
  return Refusal{
      "not-ours",
      fmt::format("a route for {} already exists, and tbx did not make it: delete it, or give your route another name",
                  host)};
}

Verdict check(const Asked& asked, const ApplyRoute& op) { return route_is_ours(asked, op.target); }
Verdict check(const Asked& asked, const DeleteRoute& op) { return route_is_ours(asked, op.target); }

Verdict check(const Asked& asked, const WriteHosts& op) {
  for (const HostsEntry& line : asked.found.access.foreign_hosts) {
    if (std::ranges::binary_search(op.hosts, line.host)) {
      return Refusal{
          "not-ours",
          fmt::format("the hosts file already has a line for {} (with the address {}) that this cluster did not write: "
                      "give the route another name, or remove that line if nothing needs it, then apply again",
                      line.host, line.address)};
    }
  }
  note_passed(asked.passed, "not-ours", [] { return "no other line of the hosts file has one of these names"; });
  return std::nullopt;
}

Verdict check(const Asked& asked, const RemoveCredentials& op) {
  if (traits_of(asked.purpose).deletes_all) {
    return std::nullopt;
  }
  return Refusal{"secrets-lost", fmt::format("only tbx destroy removes the credentials of {}", op.target)};
}

}  // namespace

Verdict check_kubernetes_op(const Asked& asked, const Op& op) {
  return visit_ops_of<System::kubernetes, Verdict>(op, [&](const auto& each) { return check(asked, each); });
}

Verdict check_helm_op(const Asked& asked, const Op& op) {
  return visit_ops_of<System::helm, Verdict>(op, [&](const auto& each) { return check(asked, each); });
}

Verdict check_access_op(const Asked& asked, const Op& op) {
  return visit_ops_of<System::access, Verdict>(op, [&](const auto& each) { return check(asked, each); });
}

}  // namespace tbx
