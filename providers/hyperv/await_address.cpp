// Waits until the host knows the address of a VM and Talos answers there. Helps a guest that keeps a DHCP lease of a
// subnet that no longer exists.
#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "providers/hyperv/perform.h"
#include "providers/support/process/poll.h"
#include "specs/base/json_place.h"

namespace tbx {

namespace {

class AddressWait {
 public:
  AddressWait(const HostWork& work, const AwaitAddress& op) : work_(work), op_(op) {}

  Waiting look() {
    auto host = work_.looks.fresh(work_.host, work_.context.spec, work_.cluster_id(), work_.context.found, work_.stop);
    // The deadline may end the wait during a look. Then the message has to name what was waited for, not the stopped
    // look.
    if (!host && work_.stop.stop_requested()) return not_yet(what_);
    if (!host) return is_retryable(host.error().kind) ? not_yet(host.error().message) : never(host.error());
    Observed now = work_.context.found;
    now.host = *std::move(host);
    const Machine* machine = our_machine(now, work_.context.spec, op_.target);
    if (machine == nullptr) return never({ErrorKind::rejected, fmt::format("the VM {} is gone", op_.target), ""});
    if (machine->power == Power::off)
      return never({ErrorKind::rejected, fmt::format("the VM {} is off", op_.target), ""});
    // The host finds a node on the cluster's own switch even if its way out has no address: then that is waited for.
    const bool lacks_way_out = !machine->mark.own_mac.empty() && machine->addresses.empty();
    if (!machine->dhcp_address.empty() && !lacks_way_out) return talos_at(machine->dhcp_address);
    if (machine->is_silent && is_first_copy(now)) {
      return never({ErrorKind::rejected,
                    fmt::format("{} still has no IP address after several minutes, so it probably can't boot from the "
                                "disk image {}. tbx will use the ISO instead",
                                op_.target, machine->mark.image),
                    ""});
    }
    if (now.host.switch_presence == Presence::absent) {
      return never({ErrorKind::rejected,
                    fmt::format("the host has no switch named {}: set hyperv.switch to the name of an existing switch",
                                work_.context.spec.hyperv.switch_name),
                    ""});
    }
    if (now.host.switch_subnet.empty()) {
      what_ = fmt::format(
          "the host has no address on the switch {}, so tbx can't find {}: in Hyper-V Manager, turn on \"Allow "
          "management operating system to share this network adapter\" for the switch, or set hyperv.switch to another "
          "switch",
          work_.context.spec.hyperv.switch_name, op_.target);
    } else if (!has_helped_) {
      reconnect(machine->id, now.host.switch_subnet);
    }
    return not_yet(what_);
  }

 private:
  /// The VM gets an address long before Talos serves its API. The safety rules of the next actions need Talos' answers,
  /// so the wait ends only when Talos answers.
  Waiting talos_at(const std::string& address) {
    if (work_.looks.talos_answers_at(address)) return it_is_so();
    what_ = fmt::format("Talos does not answer at {} yet", address);
    return not_yet(what_);
  }

  /// Whether it is still unknown if VMs of this host boot from copies of a disk image.
  bool is_first_copy(const Observed& now) const {
    const Disk* disk = disk_of(now, work_.context.spec, op_.target);
    return disk != nullptr && is_fresh_copy(*disk) && now.host.disk_images_start == Presence::unknown;
  }

  /// Reconnects the network card once, and only if the guest has run long enough to have an address.
  void reconnect(const std::string& machine_id, const std::string& subnet) {
    const auto answer = work_.ask(
        "machine-reconnect",
        {{"node", op_.target}, {"machineId", machine_id}, {"switchName", work_.context.spec.hyperv.switch_name}},
        ToolEffect::changes);
    const std::string action = answer ? text_at(*answer, {"action"}) : "";
    has_helped_ = action != "later";
    if (action == "reconnected") {
      what_ = fmt::format(
          "no address from {} yet: tbx reconnected the VM's network card, so that the VM asks DHCP again", subnet);
    }
  }

  const HostWork& work_;
  const AwaitAddress& op_;
  std::string what_ = "no address from DHCP yet";
  bool has_helped_ = false;
};

}  // namespace

Status perform(const HostWork& work, const AwaitAddress& op) {
  AddressWait wait(work, op);
  return wait_until(work.stop, work.context.waiting_for, [&] { return wait.look(); });
}

}  // namespace tbx
