#include "engine/views/status/overview.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/facts/ownership.h"
#include "engine/rules/bootstrap_rules.h"
#include "engine/views/status/etcd_overview.h"
#include "engine/views/status/sentence.h"
#include "engine/views/status/things.h"
#include "specs/base/text_layout.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

/// A cluster counts as running if Kubernetes answers, even if Hyper-V does not.
Life life_of(const Ownership& ours, const Plan& plan) {
  const Observed& found = ours.found();
  if (found.host.presence != Presence::present) {
    return found.kubernetes.presence == Presence::present ? Life::running : Life::unknown;
  }
  if (etcd_phase(ours) == EtcdPhase::never_bootstrapped && !is_on_host(ours)) return Life::absent;
  return plan.purpose == Purpose::sleep || is_asleep(ours) ? Life::asleep : Life::running;
}

/// The Talos versions that run, or the file's version if no node runs yet.
std::string talos_version_of(const Ownership& ours) {
  std::set<std::string> running;
  for (const auto& [name, talos] : ours.found().talos) {
    if (talos.presence == Presence::present && !talos.version.empty()) running.insert(talos.version);
  }
  return running.empty() ? ours.wanted().talos_version : fmt::format("{}", fmt::join(running, " and "));
}

std::string kubernetes_version_of(const KubernetesState& kubernetes) {
  if (!kubernetes.version.empty()) return kubernetes.version;
  return kubernetes.presence == Presence::present && !kubernetes.nodes.empty()
             ? kubernetes.nodes.front().kubelet_version
             : "";
}

/// A stopped cluster can't answer, so its silent systems count as observable.
std::vector<SystemOverview> systems_of(const Observed& found, Life life) {
  const auto seen = [&](System system, Presence presence, const std::string& reason) -> SystemOverview {
    const bool is_off = life == Life::asleep && system != System::hyperv;
    if (is_off || presence != Presence::unknown) return {system, true, ""};
    return {system, false, printable(reason)};
  };
  return {seen(System::hyperv, found.host.presence, found.host.reason),
          seen(System::talos, found.talos_presence, found.talos_reason),
          seen(System::kubernetes, found.kubernetes.presence, found.kubernetes.reason),
          seen(System::helm, found.helm.presence, found.helm.reason),
          seen(System::access, found.access.presence, found.access.reason)};
}

}  // namespace

std::string group_title(const ThingOverview& node) {
  if (!node.is_wanted) return "Not in the file";
  if (node.is_control_plane) return "Control plane";
  return node.pool == "worker" ? "Workers" : "Workers: " + printable(node.pool);
}

Overview overview_of(const ClusterSpec& wanted, const Observed& found, const Plan& plan) {
  const Ownership ours(wanted, found, Ownership::Lookups::often);
  Overview overview;
  overview.cluster = wanted.name;
  overview.life = life_of(ours, plan);
  overview.talos_version = talos_version_of(ours);
  overview.kubernetes_version = kubernetes_version_of(found.kubernetes);
  overview.etcd = etcd_overview_of(ours);
  overview.systems = systems_of(found, overview.life);
  overview.things = things_of(ours);
  overview.host_memory_bytes = found.host.memory_mib * mebibyte;
  overview.is_down = !why_down(overview, ours).empty();
  overview.sentence = sentence_of(overview, ours);
  return overview;
}

}  // namespace tbx
