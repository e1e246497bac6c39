// Creates and deletes namespaces, the address pool and routes.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "engine/plan/address_pool.h"
#include "providers/kubernetes/manifests.h"
#include "providers/kubernetes/objects.h"
#include "providers/kubernetes/own_ingresses.h"
#include "providers/kubernetes/perform.h"

namespace tbx {

namespace {

/// The address of the API server, and the ID of the cluster.
struct Place {
  std::string address;
  std::string cluster_id;
};

Result<Place> place_of(const KubernetesAction& action) {
  Result<std::string> address = api_address(action);
  if (!address) {
    return tl::unexpected(address.error());
  }
  return own_cluster_id(action).map([&](const std::string& id) { return Place{*address, id}; });
}

/// Chooses the range by the switch's present subnet, which may have changed since the plan was made.
Result<std::string> chosen_range(const KubernetesAction& action) {
  Observed found = action.context.found;
  if (action.context.look_at_host) {
    action.context.look_at_host(found);
  }
  std::string range = choose_address_pool(found, action.context.spec.name);
  if (!range.empty()) {
    return range;
  }
  const std::string& subnet = subnet_of_services(found);
  return failure(ErrorKind::rejected,
                 subnet.empty() ? fmt::format("the host has no address on the switch {}, so its subnet is not known: "
                                              "set addons.metallb.pool to a range of free addresses",
                                              action.context.spec.hyperv.switch_name)
                                : fmt::format("no free addresses are left in {} for MetalLB's address pool", subnet));
}

std::string ingress_class_of(const ClusterSpec& spec) {
  auto ingress = std::ranges::find_if(spec.addons, &AddonSpec::is_ingress);
  return ingress == spec.addons.end() ? "" : ingress->name;
}

/// Asks by name, so that the answer does not grow with the number of routes.
Result<std::vector<OwnIngress>> ask_own_ingresses(const KubernetesAction& action, const Place& place,
                                                  const std::string& host) {
  KubernetesAnswer answer = action.kubectl.ask(
      action.kubectl.look(place.address, {"get", "ingresses.networking.k8s.io", "--all-namespaces", "--output=json",
                                          fmt::format("--selector={}={}", cluster_label, place.cluster_id),
                                          fmt::format("--field-selector=metadata.name={}", route_name(host))}),
      action.stop);
  if (!answer) {
    return tl::unexpected(told_as(answer.error(), fmt::format("tbx can't find out where the route {} leads", host)));
  }
  return parse_own_ingresses(*answer, host);
}

Status delete_ingress(const KubernetesAction& action, const Place& place, const OwnIngress& ingress) {
  return change(action, place.address,
                {"delete", "ingresses.networking.k8s.io", ingress.name,
                 fmt::format("--namespace={}", ingress.namespace_name), "--ignore-not-found", "--wait=false"},
                fmt::format("the Ingress {}/{} can't be deleted", ingress.namespace_name, ingress.name))
      .map([](const std::string&) {});
}

}  // namespace

Status perform(const KubernetesAction& action, const ApplyNamespace& op) {
  Result<Place> place = place_of(action);
  if (!place) {
    return tl::unexpected(place.error());
  }
  return apply_manifest(action, place->address, namespace_manifest(op, place->cluster_id),
                        fmt::format("Kubernetes does not accept the namespace {}", op.target));
}

Status perform(const KubernetesAction& action, const ApplyAddressPool& op) {
  Result<Place> place = place_of(action);
  if (!place) {
    return tl::unexpected(place.error());
  }
  const AddonSpec* addon = wanted_addon(action.context.spec, op.target);
  if (addon == nullptr) {
    return failure(ErrorKind::rejected,
                   fmt::format("the address pool needs the addon {}, which is not in the file", op.target));
  }
  Result<std::string> range = op.range.empty() ? chosen_range(action) : op.range;
  if (!range) {
    return tl::unexpected(range.error());
  }
  return apply_manifest(action, place->address, address_pool_manifest(addon->namespace_name, *range, place->cluster_id),
                        fmt::format("Kubernetes does not accept the address pool {}", *range));
}

/// If the route led to another namespace before, its old Ingress there is deleted last: the host is never without one.
Status perform(const KubernetesAction& action, const ApplyRoute& op) {
  Result<Place> place = place_of(action);
  if (!place) {
    return tl::unexpected(place.error());
  }
  Result<std::vector<OwnIngress>> there = ask_own_ingresses(action, *place, op.target);
  if (!there) {
    return tl::unexpected(there.error());
  }
  const OwnIngress wanted{op.service_namespace, route_name(op.target)};
  bool is_ours = std::ranges::find(*there, wanted) != there->end();
  Status applied = apply_manifest(action, place->address,
                                  route_manifest(op, ingress_class_of(action.context.spec), place->cluster_id),
                                  fmt::format("Kubernetes does not accept the route {}", op.target),
                                  is_ours ? Conflicts::are_ours : Conflicts::are_errors);
  for (const OwnIngress& ingress : *there) {
    if (applied && ingress != wanted) {
      applied = delete_ingress(action, *place, ingress);
    }
  }
  return applied;
}

Status perform(const KubernetesAction& action, const DeleteRoute& op) {
  Result<Place> place = place_of(action);
  if (!place) {
    return tl::unexpected(place.error());
  }
  Result<std::vector<OwnIngress>> there = ask_own_ingresses(action, *place, op.target);
  if (!there) {
    return tl::unexpected(there.error());
  }
  for (const OwnIngress& ingress : *there) {
    if (Status deleted = delete_ingress(action, *place, ingress); !deleted) {
      return deleted;
    }
  }
  return {};
}

}  // namespace tbx
