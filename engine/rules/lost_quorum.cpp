#include "engine/rules/lost_quorum.h"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/rules/etcd_quorum.h"
#include "engine/rules/membership_rules.h"
#include "specs/base/text_layout.h"

namespace tbx {

namespace {

/// The nodes whose members vote; without a leader, all control planes that are known.
std::set<std::string> voters_of(const Asked& asked) {
  if (!tells_of_all_members(asked.etcd)) {
    return named_control_planes(asked);
  }
  std::set<std::string> names;
  for (const EtcdMember& member : asked.etcd.members) {
    if (!member.learner) {
      names.insert(member.node);
    }
  }
  return names;
}

/// The first control plane that answers and does not say that its data is gone.
Survivor survivor_of(const Asked& asked) {
  auto answers = [&](const EtcdMember& member) {
    const TalosNode* talos = talos_node(asked.found, member.node);
    return talos != nullptr && talos->presence == Presence::present && talos->etcd_data != Presence::absent;
  };
  auto survivor = std::ranges::find_if(asked.etcd.members, answers);
  if (survivor == asked.etcd.members.end()) return {};
  const Machine* machine = asked.ours.machine(survivor->node);
  const std::string address = machine == nullptr                   ? ""
                              : machine->mark.node_address.empty() ? machine->dhcp_address
                                                                   : machine->mark.node_address;
  return {survivor->node, address.empty() ? "ADDRESS" : address};
}

/// Control planes that the file no longer names, and whose disks still exist without a VM.
std::vector<std::string> left_out_with_data(const Asked& asked) {
  std::vector<std::string> names;
  for (const Disk& disk : asked.found.host.disks) {
    const bool is_one = disk.was_booted && disk.attached_to.empty() && is_control_plane(asked.wanted, disk) &&
                        wanted_node(asked.wanted, disk.node) == nullptr && asked.ours.is_ours(disk);
    if (is_one) {
      names.push_back(disk.node);
    }
  }
  return names;
}

struct KnownVoters {
  int count = 0;
  std::vector<std::string> gone;
  std::vector<std::string> off;
  std::vector<std::string> without_data;  ///< these control planes run, but are not members yet
  int running() const { return count - static_cast<int>(gone.size() + off.size() + without_data.size()); }
  bool may_elect() const { return running() >= quorum_of(count); }
};

KnownVoters known_voters(const Asked& asked) {
  const std::set<std::string> names = voters_of(asked);
  KnownVoters known;
  known.count = static_cast<int>(names.size());
  for (const std::string& name : names) {
    const Machine* machine = asked.ours.machine(name);
    if (machine == nullptr || disk_at(asked.found.host, machine->disk_path, name) == nullptr) {
      known.gone.push_back(name);
    } else if (machine->power != Power::running) {
      known.off.push_back(name);
    } else if (const TalosNode* talos = talos_node(asked.found, name);
               talos != nullptr && talos->presence == Presence::present && talos->etcd_data == Presence::absent) {
      known.without_data.push_back(name);
    }
  }
  return known;
}

}  // namespace

std::string lost_quorum_facts(const Asked& asked) {
  const KnownVoters known = known_voters(asked);
  // "Known": control planes that were deleted from the file and from the host are not counted.
  std::string text =
      known.may_elect()
          ? fmt::format("has no leader now, though {} of {} known control planes run{}", known.running(), known.count,
                        known.running() == 1 ? "s" : "")
          : fmt::format("has lost its quorum: {} of {} known control planes run{}, and electing a leader needs {}",
                        known.running(), known.count, known.running() == 1 ? "s" : "", quorum_of(known.count));
  text += known.gone.empty() ? "" : fmt::format("; gone: {}", fmt::join(known.gone, ", "));
  text += known.without_data.empty() ? "" : fmt::format("; without data: {}", fmt::join(known.without_data, ", "));
  text += known.off.empty() ? "" : fmt::format("; off: {}", fmt::join(known.off, ", "));
  return text;
}

bool may_elect_a_leader(const Asked& asked) { return known_voters(asked).may_elect(); }

std::string lost_quorum_text(const Asked& asked) {
  const std::vector<std::string> left_out = left_out_with_data(asked);
  const std::string advice =
      left_out.empty()
          ? recovery_advice(asked.wanted, survivor_of(asked))
          : fmt::format(
                "The disks of {0} still hold etcd's data. To recover the cluster from that data: {1}",
                fmt::join(left_out, ", "),
                numbered_steps({"add these nodes to the file again (controlPlane.count)", "run tbx apply",
                                "when all members of etcd are healthy, lower controlPlane.count, and apply again"}));
  const char* patience =
      may_elect_a_leader(asked)
          ? " etcd may still be electing a leader, or its disks may be slow: check again in a "
            "minute. If etcd has no leader even then, at least half of its members are gone for good:"
          : "";
  return fmt::format("etcd {}.{} {}", lost_quorum_facts(asked), patience, advice);
}

std::string moved_addresses_text(const Asked& asked) {
  std::vector<std::string> moved;
  for (const EtcdMember& member : asked.etcd.members) {
    moved.push_back(fmt::format("{} had {}", member.node, member.peer_address));
  }
  return fmt::format(
      "etcd has lost its quorum: all its members got new addresses at once ({}), so they can't find one another. The "
      "nodes have no fixed addresses, because network.nodeSubnet is none. {}",
      fmt::join(moved, ", "), recovery_advice(asked.wanted, survivor_of(asked)));
}

std::string talosctl_for(const ClusterSpec& wanted, std::string_view address) {
  return fmt::format("talosctl --talosconfig _out/{}/talosconfig -n {}", wanted.name, address);
}

std::string recovery_advice(const ClusterSpec& wanted, const Survivor& survivor) {
  const std::string talosctl = talosctl_for(wanted);
  const std::string snapshots = fmt::format("_out/{}/snapshots", wanted.name);
  std::vector<std::string> steps;
  if (survivor.node.empty()) {
    // No node can tell which release wrote the snapshot, and a newer Kubernetes may not be able to read it.
    if (wanted.kubernetes_version_from != VersionFrom::file) {
      steps.emplace_back("set kubernetes.version in the file to the version that the cluster had before");
    }
    steps.push_back(fmt::format("choose an etcd snapshot: those that tbx took before changes are in {}", snapshots));
    steps.push_back(
        fmt::format("restore the snapshot on one control plane: {} bootstrap --recover-from=FILE", talosctl));
  } else {
    steps.push_back(
        fmt::format("the newest etcd data is on {} (older snapshots are in {}). Copy that data to this computer: {} cp "
                    "/var/lib/etcd/member/snap/db ./",
                    survivor.node, snapshots, talosctl_for(wanted, survivor.address)));
    steps.push_back(
        fmt::format("wipe etcd on each control plane that runs: {} reset --graceful=false --reboot "
                    "--system-labels-to-wipe EPHEMERAL",
                    talosctl));
    steps.push_back(fmt::format(
        "restore the data on one of these control planes: {} bootstrap --recover-from=db --recover-skip-hash-check (if "
        "db is a snapshot of etcd and not a copied file, leave out the last option)",
        talosctl));
  }
  steps.emplace_back("run tbx apply");
  return fmt::format("To recover: {}. To start over instead, without the old data: tbx destroy, then tbx apply",
                     numbered_steps(steps));
}

}  // namespace tbx
