#include "engine/views/status/things.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "specs/addons/ingress_way.h"
#include "specs/base/described.h"
#include "specs/base/text_layout.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

/// The health of one thing. The members mean the same as in ThingOverview.
struct Answer {
  Readiness state = Readiness::unknown;
  std::string reason;
  std::string label;
};

Answer ready(std::string_view label) { return {Readiness::ready, "", printable(label)}; }
Answer not_ready(std::string_view reason, std::string_view label) {
  return {Readiness::not_ready, printable(reason), printable(label)};
}
Answer unknown(std::string_view reason, std::string_view label) {
  return {Readiness::unknown, printable(reason), printable(label)};
}

std::string power_text(Power power) {
  switch (power) {
    case Power::off:
      return "off";
    case Power::saved:
      return "off, its state saved";
    case Power::paused:
      return "paused";
    case Power::transition:
      return "starting or stopping";
    case Power::running:
      break;
  }
  return "running";
}

/// The reason for a running node that is not Ready. It names Talos' stage if that explains it.
std::string not_ready_text(const TalosNode* talos) {
  const bool is_on_its_way = talos != nullptr && talos->presence == Presence::present &&
                             talos->stage != TalosStage::running && talos->stage != TalosStage::unreachable;
  return is_on_its_way ? fmt::format("not Ready, Talos is {}", enum_name(talos->stage)) : "not Ready";
}

Answer node_answer(const Observed& found, std::string_view name, const Machine* machine) {
  const bool is_known = found.kubernetes.presence != Presence::unknown;
  const KubernetesNode* node = is_known ? kubernetes_node(found.kubernetes, name) : nullptr;
  if (found.host.presence == Presence::present && (machine == nullptr || machine->power != Power::running)) {
    const std::string reason = machine == nullptr ? "no VM" : power_text(machine->power);
    if (node == nullptr) return not_ready(reason, "");
    return not_ready(reason, node->ready ? "NotReady soon" : "NotReady");  // Kubernetes takes 40 s to notice
  }
  if (!is_known) return unknown("Kubernetes does not answer", "unknown");
  if (node == nullptr) return not_ready("not in Kubernetes", "");
  if (!node->ready) return not_ready(not_ready_text(talos_node(found, name)), "NotReady");
  return ready(node->unschedulable ? "cordoned" : "Ready");
}

class Things {
 public:
  explicit Things(const Ownership& ours) : ours_(ours), wanted_(ours.wanted()), found_(ours.found()) {}

  std::vector<ThingOverview> all() {
    for (const NodeSpec& spec : wanted_.nodes) add_node(spec);
    for (const Machine& machine : found_.host.machines) {
      if (ours_.is_ours(machine) && wanted_node(wanted_, machine.name) == nullptr) add_extra_node(machine);
    }
    for (const AddonSpec& addon : wanted_.addons) {
      add_addon(addon.name, addon.version, release_named(found_.helm, addon.name), true);
    }
    for (const Release& release : found_.helm.releases) {
      if (release.ours && wanted_addon(wanted_, release.name) == nullptr) add_addon(release.name, "", &release, false);
    }
    for (const RouteSpec& route : wanted_.routes) add_route(route, true);
    for (const RouteState& route : found_.kubernetes.routes) {
      const bool is_extra =
          route.ours && std::ranges::find(wanted_.routes, route.host, &RouteSpec::host) == wanted_.routes.end();
      if (!is_extra) continue;
      RouteSpec known;
      known.host = route.host;
      add_route(known, false);
    }
    return std::move(things_);
  }

 private:
  ThingOverview& add(ThingKind kind, const std::string& name, Answer answer) {
    ThingOverview& thing = things_.emplace_back();
    thing.kind = kind;
    thing.name = name;
    thing.state = answer.state;
    thing.reason = std::move(answer.reason);
    thing.label = std::move(answer.label);
    return thing;
  }

  void add_node(const NodeSpec& spec) {
    const Machine* machine = ours_.machine(spec.name);
    ThingOverview& thing = add(ThingKind::node, spec.name, node_answer(found_, spec.name, machine));
    thing.pool = spec.pool;
    thing.cpus = spec.cpu_count;
    thing.memory_bytes = spec.memory_mib * mebibyte;
    describe(thing, spec.role, machine);
  }

  void add_extra_node(const Machine& machine) {
    ThingOverview& thing = add(ThingKind::node, machine.name, node_answer(found_, machine.name, &machine));
    thing.is_wanted = false;
    describe(thing, place_of(wanted_, machine.name, machine.mark).role, &machine);
  }

  /// Fills in a node's role and observed facts. A node without a VM keeps the CPUs and memory from the file, if any.
  void describe(ThingOverview& thing, Role role, const Machine* machine) const {
    thing.is_control_plane = role == Role::control_plane;
    thing.role = thing.is_control_plane ? "control-plane" : "worker";
    const KubernetesNode* node = kubernetes_node(found_.kubernetes, thing.name);
    thing.is_there = machine != nullptr || node != nullptr;
    thing.is_cordoned = node != nullptr && node->unschedulable;
    const TalosNode* talos = talos_node(found_, thing.name);
    if (talos != nullptr && talos->presence == Presence::present) thing.version = talos->version;
    if (machine == nullptr) return;
    thing.power = machine->power;
    thing.vm_name = machine->vm_name;
    thing.is_running = machine->power == Power::running;
    thing.address = machine->dhcp_address;
    thing.cpus = machine->cpu_count;
    thing.memory_bytes = machine->memory_mib * mebibyte;
  }

  Answer release_answer(const Release* release) const {
    if (release == nullptr) {
      return found_.helm.presence == Presence::unknown ? unknown("Helm does not answer", "unknown")
                                                       : not_ready("not installed", "absent");
    }
    if (release->status != "deployed") return not_ready(release->status, release->status);
    if (release->ready == Presence::present) return ready("ready");
    if (!release->not_ready.empty()) {
      const std::string workloads = fmt::format("{}", fmt::join(release->not_ready, "; "));
      return not_ready(workloads, "not ready: " + workloads);
    }
    return release->ready == Presence::unknown ? unknown("deployed", "deployed") : not_ready("not ready", "not ready");
  }

  void add_addon(const std::string& name, const std::string& version, const Release* release, bool is_wanted) {
    ThingOverview& thing = add(ThingKind::addon, name, release_answer(release));
    thing.is_wanted = is_wanted;
    thing.is_there = release != nullptr;
    thing.version = release == nullptr ? version : release->version;
  }

  Answer probe_answer(const ProbeState* probe) const {
    if (probe == nullptr) {
      return unknown("not probed", found_.access.presence == Presence::unknown ? "unknown" : "not probed");
    }
    const std::string detail = probe->detail.empty() ? "" : fmt::format(" ({})", probe->detail);
    if (probe->answers) return ready("answers" + detail);
    const std::string failure = "does not answer" + detail;
    return not_ready(failure, failure);
  }

  void add_route(const RouteSpec& route, bool is_wanted) {
    const auto probe = std::ranges::find(found_.access.probes, route.host, &ProbeState::host);
    const bool is_probed = probe != found_.access.probes.end();
    ThingOverview& thing = add(ThingKind::route, route.host, probe_answer(is_probed ? &*probe : nullptr));
    thing.is_wanted = is_wanted;
    const bool is_in_kubernetes =
        std::ranges::find(found_.kubernetes.routes, route.host, &RouteState::host) != found_.kubernetes.routes.end();
    thing.is_there = is_in_kubernetes || (is_probed && probe->answers);
    thing.address = web_address(way_, route);
  }

  const Ownership& ours_;
  const ClusterSpec& wanted_;
  const Observed& found_;
  const IngressWay way_ = ingress_way(wanted_);
  std::vector<ThingOverview> things_;
};

}  // namespace

std::vector<ThingOverview> things_of(const Ownership& ours) { return Things(ours).all(); }

}  // namespace tbx
