#include "engine/rules/bootstrap_rules.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/rules/identity_rules.h"
#include "engine/rules/lost_quorum.h"

namespace tbx {

namespace {

/// Whether a control plane has etcd's data, as far as its VM, its disk and its Talos tell.
Presence etcd_data_of(const Ownership& ours, std::string_view node) {
  const Machine* machine = ours.machine(node);
  const Disk* disk = ours.disk(node);
  const TalosNode* talos = talos_node(ours.found(), node);
  if (talos != nullptr && talos->presence == Presence::present && talos->etcd_data != Presence::unknown) {
    return talos->etcd_data;
  }
  bool was_never_configured = talos != nullptr && talos->presence == Presence::present &&
                              talos->stage == TalosStage::maintenance && disk != nullptr &&
                              disk->mark.bootstrap == BootstrapMark::none;
  if (was_never_configured) {
    return Presence::absent;
  }
  if (disk == nullptr || !ours.is_ours(*disk) || !disk->was_booted) {
    return Presence::absent;
  }
  bool is_running = machine != nullptr && machine->power == Power::running;
  bool may_have_data = disk->mark.bootstrap != BootstrapMark::none ||
                       (machine != nullptr && machine->mark.bootstrap != BootstrapMark::none);
  if (may_have_data && !is_running) {
    return Presence::present;
  }
  return Presence::unknown;
}

std::set<std::string, std::less<>> control_planes(const Ownership& ours) {
  std::set<std::string, std::less<>> names;
  for (const NodeSpec& node : ours.wanted().nodes) {
    if (node.role == Role::control_plane) {
      names.insert(node.name);
    }
  }
  for (const Machine& machine : ours.found().host.machines) {
    if (ours.is_ours(machine) && is_control_plane(ours.wanted(), machine)) {
      names.insert(machine.name);
    }
  }
  for (const Disk& disk : ours.found().host.disks) {
    if (ours.is_ours(disk) && is_control_plane(ours.wanted(), disk)) {
      names.insert(disk.node);
    }
  }
  return names;
}

template <class Visit>
bool any_mark(const Ownership& ours, const Visit& visit) {
  auto matches = [&](const auto& each) { return ours.is_ours(each) && visit(each.mark); };
  return std::ranges::any_of(ours.found().host.machines, matches) ||
         std::ranges::any_of(ours.found().host.disks, matches);
}

}  // namespace

bool any_mark_bootstrapped(const Ownership& ours) {
  return any_mark(ours, [](const Mark& mark) { return mark.bootstrap == BootstrapMark::bootstrapped; });
}

std::string bootstrap_node(const Ownership& ours) {
  std::string begun;
  any_mark(ours, [&](const Mark& mark) {
    begun = mark.bootstrap == BootstrapMark::bootstrapping ? mark.node : begun;
    return !begun.empty();
  });
  if (!begun.empty()) {
    return begun;
  }
  std::string first;
  for (const NodeSpec& node : ours.wanted().nodes) {
    if (node.role == Role::control_plane && (first.empty() || node.name < first)) {
      first = node.name;
    }
  }
  return first;
}

EtcdPhase etcd_phase(const Ownership& ours) {
  const Observed& found = ours.found();
  if (found.host.presence != Presence::present) {
    return EtcdPhase::unknown;
  }
  if (found.etcd.presence == Presence::present) {
    return EtcdPhase::living;
  }
  bool any_unknown = false;
  for (const std::string& node : control_planes(ours)) {
    Presence data = etcd_data_of(ours, node);
    if (data == Presence::present) {
      return EtcdPhase::asleep;
    }
    any_unknown = any_unknown || data == Presence::unknown;
  }
  if (any_unknown) {
    return EtcdPhase::unknown;
  }
  return any_mark_bootstrapped(ours) ? EtcdPhase::lost : EtcdPhase::never_bootstrapped;
}

Verdict why_not_bootstrap(const Asked& asked, std::string_view node) {
  // An earlier bootstrap is recorded in the marks, which only the host can show.
  if (auto verdict = host_must_be_known(asked)) {
    return verdict;
  }
  if (any_mark_bootstrapped(asked.ours)) {
    bool lost = etcd_phase(asked.ours) == EtcdPhase::lost;
    return Refusal{lost ? "etcd-lost" : "bootstrap-once",
                   lost ? "this cluster's etcd was bootstrapped before, and no control plane has its data any more: a "
                          "second bootstrap would make an empty cluster under the old name. " +
                              recovery_advice(asked.wanted)
                        : "this cluster's etcd was bootstrapped before, and a second bootstrap would make an empty "
                          "cluster: tbx starts the existing etcd instead"};
  }
  if (std::string begun = bootstrap_node(asked.ours); begun != node) {
    return Refusal{"bootstrap-once",
                   fmt::format("etcd is bootstrapped only once, on {}: a bootstrap on {} would make a second cluster",
                               begun, node)};
  }
  for (const std::string& control_plane : control_planes(asked.ours)) {
    Presence data = etcd_data_of(asked.ours, control_plane);
    if (control_plane != node && data == Presence::present) {
      return Refusal{"bootstrap-once",
                     fmt::format("{} already has etcd's data: a bootstrap on {} would make a second cluster",
                                 control_plane, node)};
    }
    if (control_plane != node && data == Presence::unknown) {
      return Refusal{
          "unknown-is-not-absent",
          fmt::format("tbx can't tell whether {0} already has etcd's data: wait until {0} answers, then apply again",
                      control_plane)};
    }
  }
  note_passed(asked.passed, "bootstrap-once", [&] {
    return fmt::format(
        "etcd can be bootstrapped on {}: tbx has no record of an earlier bootstrap, and no other control plane has "
        "etcd data",
        node);
  });
  return std::nullopt;
}

}  // namespace tbx
