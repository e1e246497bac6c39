// Stops a VM: asks its system to shut down, then waits. Powering it off hard is the last resort.
#include <chrono>

#include <fmt/format.h>

#include "engine/run/execute.h"
#include "providers/hyperv/perform.h"
#include "providers/support/process/poll.h"
#include "specs/base/json_place.h"
#include "specs/base/text_layout.h"

namespace tbx {

namespace {

using Seconds = std::chrono::duration<double>;
using Moment = std::chrono::time_point<std::chrono::steady_clock, Seconds>;

Moment now() { return std::chrono::steady_clock::now(); }

/// The guest gets two thirds of the deadline to stop its pods and services. Then the VM is powered off hard, as one
/// that hangs. The rest of the deadline is for that.
struct StopTimes {
  Seconds patience;
  Moment pull_plug;
  Moment give_up;
};

StopTimes stop_times(const HostWork& work, const StopMachine& op) {
  const double deadline = deadline_of(op, work.context);
  const Seconds patience(deadline * 2 / 3);
  return {patience, now() + patience, now() + patience + Seconds(deadline / 6)};
}

struct Seen {
  std::string state;
  bool was_asked = false;

  bool is_off() const { return state == "Off" || state == "OffCritical" || state == "Absent"; }
};

Result<Seen> send(const HostWork& work, const StopMachine& op, std::string_view how) {
  const nlohmann::json arguments = {{"machineId", op.machine_id}, {"how", how}, {"node", op.target}};
  auto answer = work.ask("machine-stop", arguments, how == "look" ? ToolEffect::looks : ToolEffect::changes);
  if (!answer) return tl::unexpected(answer.error());
  return Seen{text_at(*answer, {"state"}), at(*answer, {"wasAsked"}) == true};
}

/// Whether to go on after this error. A temporary error does not end the attempt, and a VM that can't be asked, such as
/// a saved one without enough memory to resume, can still be powered off.
bool may_try_on(const Error& error, std::string_view how) {
  return is_retryable(error.kind) || (how == "ask" && error.kind == ErrorKind::rejected);
}

/// Sends the request that `how` names, once a second, and passes each answer to `saw`. Returns false if the VM still
/// runs at `end`.
template <class How, class Saw>
Result<bool> is_off_by(Moment end, const HostWork& work, const StopMachine& op, const How& how, const Saw& saw) {
  while (true) {
    const std::string_view sent = how();
    const Result<Seen> seen = send(work, op, sent);
    if (!seen && !may_try_on(seen.error(), sent)) return tl::unexpected(seen.error());
    if (seen && seen->is_off()) return true;
    saw(seen);
    if (now() >= end) return false;
    if (!pause(work.stop, poll_seconds)) {
      return failure(ErrorKind::cancelled, "interrupted while waiting for " + op.target + " to shut down");
    }
  }
}

/// Decides who asks the guest to shut down. If Talos has already agreed, Hyper-V does not ask: its request would make
/// Talos start again and drain the node first, which fails once the kubelet has stopped. Otherwise Hyper-V asks once,
/// and a second time after a minute, since a guest that is still booting may have missed it.
class Requests {
 public:
  explicit Requests(bool guest_will) : guest_will_(guest_will) {}

  const char* next() const { return !guest_will_ && sent_ < 2 && now() >= next_ ? "ask" : "look"; }

  void saw(const Seen& seen) {
    if (!seen.was_asked) return;
    ++sent_;
    next_ = now() + Seconds(60);
  }

  std::string words_for(const Seen& seen) const {
    if (seen.state != "Running") return "the VM is " + seen.state;
    if (guest_will_) return "Talos shuts down";
    return sent_ > 0 ? "Hyper-V has asked the VM to shut down"
                     : "the VM's operating system does not respond to Hyper-V's request to shut down";
  }

 private:
  bool guest_will_;
  int sent_ = 0;
  Moment next_ = {};
};

Result<bool> is_shut_down_by(Moment end, const HostWork& work, const StopMachine& op) {
  const auto& ask_guest = work.shutdown.ask_guest;
  Requests requests(ask_guest && ask_guest(op.target, work.context, work.stop).has_value());
  const auto saw = [&](const Result<Seen>& seen) {
    if (seen) requests.saw(*seen);
    work.context.waiting_for(seen ? requests.words_for(*seen) : seen.error().message);
  };
  return is_off_by(
      end, work, op, [&] { return requests.next(); }, saw);
}

Result<bool> is_turned_off_by(Moment end, const HostWork& work, const StopMachine& op) {
  work.context.waiting_for("the VM does not shut down, so it is being powered off hard");
  const auto saw = [&](const Result<Seen>& seen) {
    work.context.waiting_for(seen ? "waiting for Hyper-V to power off the VM, whose state is " + seen->state
                                  : seen.error().message);
  };
  return is_off_by(
      end, work, op, [] { return "turn-off"; }, saw);
}

}  // namespace

Status perform(const HostWork& work, const StopMachine& op) {
  const StopTimes times = stop_times(work, op);
  auto is_off = is_shut_down_by(times.pull_plug, work, op);
  const bool is_plug_pulled = is_off && !*is_off;
  if (is_plug_pulled) is_off = is_turned_off_by(times.give_up, work, op);
  // Looks that saw the VM running must not serve actions that need it to be off.
  work.looks.changed(op.target);
  if (!is_off) return tl::unexpected(is_off.error());
  if (!*is_off) {
    return failure(ErrorKind::busy, fmt::format("the VM {} can't be powered off: turn it off in Hyper-V Manager, or "
                                                "end the process vmwp.exe that has the VM's ID in its command line",
                                                op.target));
  }
  if (is_plug_pulled && work.shutdown.warn) {
    work.shutdown.warn(fmt::format("{} did not shut down within {}, and was powered off hard", op.target,
                                   duration_text(times.patience.count())));
  }
  return {};
}

}  // namespace tbx
