#include "providers/sim/sim_provider.h"

#include <chrono>
#include <cmath>
#include <thread>

#include <fmt/format.h>

#include "engine/run/look.h"
#include "providers/sim/world/rules.h"

namespace tbx::sim {

namespace {

tl::unexpected<Error> cancelled(const Op& op) {
  return failure(ErrorKind::cancelled, fmt::format("{} was cancelled", id_of(op)));
}

}  // namespace

void SimProvider::observe(const ClusterSpec& wanted, const Scope& scope, Observed& found,
                          const std::stop_token& /*stop*/) {
  std::lock_guard lock(simulation_.mutex());
  simulation_.observe(system_, wanted, scope, found);
}

/// With a real Hyper-V nothing else tells the simulated world about new VMs and the time that has passed. Pre: the
/// mutex is held.
void SimProvider::learn_from_second_look(const Op& op, const ApplyContext& context) {
  if (simulation_.options().systems.contains(System::hyperv)) {
    return;
  }
  simulation_.learn_from(context.spec, context.found, scope_of(op, context.spec, context.found));
  (void)simulation_.catch_up_with_wall_clock();
}

/// Where Talos is real, the simulated world knows only the VM's address, so Talos itself has to be asked. Pre: the
/// mutex is not held.
bool SimProvider::real_talos_answers(const Op& op, const Setting& setting, const std::stop_token& stop) {
  if (simulation_.options().systems.contains(System::talos) || !std::holds_alternative<AwaitAddress>(op)) {
    return true;
  }
  std::string address;
  {
    std::lock_guard lock(simulation_.mutex());
    const World& world = simulation_.world();
    const auto machine = world.machines.find(our_machine_key(world, target_of(op), setting));
    address = machine == world.machines.end() ? "" : machine->second.guest.address;
  }
  return !address.empty() && simulation_.options().where_talos_answers({address}, stop).contains(address);
}

/// Pre: the mutex is not held, so that others go on during this wait.
Status SimProvider::wait_for(const Op& op, const ApplyContext& context, const Setting& setting,
                             const std::stop_token& stop) {
  {
    std::lock_guard lock(simulation_.mutex());
    learn_from_second_look(op, context);
  }
  double begun = simulation_.world().clock.now_seconds;
  double deadline = begun + traits_of(op).deadline_seconds;
  while (true) {
    const bool is_up = real_talos_answers(op, setting, stop);
    std::unique_lock lock(simulation_.mutex());
    WaitState state = look_at_wait(simulation_.world(), op, setting);
    if (state.done && !is_up) {
      state = {false, std::nullopt, "Talos does not answer yet"};
    }
    if (state.failed) {
      return tl::unexpected(*state.failed);
    }
    if (state.done) {
      return simulation_.go_on_and_complete(simulation_.world().clock.now_seconds, op, setting);
    }
    if (!state.what.empty() && context.waiting_for) context.waiting_for(state.what);
    double next = next_happening(simulation_.file().live());
    if (simulation_.world().clock.now_seconds >= deadline || (simulation_.is_all_simulated() && next > deadline)) {
      return failure(ErrorKind::timed_out, "the time ran out: " + state.what);
    }
    Status gone_on = simulation_.is_all_simulated() ? simulation_.go_on(next) : simulation_.catch_up_with_wall_clock();
    if (!gone_on) {
      return gone_on;
    }
    lock.unlock();
    if (stop.stop_requested()) {
      return cancelled(op);
    }
    if (!simulation_.is_all_simulated()) {
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
  }
}

Status SimProvider::apply(const Op& op, const ApplyContext& context, std::stop_token stop) {
  if (stop.stop_requested()) {
    return cancelled(op);
  }
  Setting setting{context.spec, simulation_.credentials()};
  if (traits_of(op).is_wait()) {
    return wait_for(op, context, setting, stop);
  }
  std::lock_guard lock(simulation_.mutex());
  learn_from_second_look(op, context);
  double takes = simulation_.is_all_simulated() ? estimate_seconds(op) : 0;
  return simulation_.go_on_and_complete(simulation_.world().clock.now_seconds + takes, op, setting);
}

std::vector<std::unique_ptr<Provider>> make_providers(Simulation& simulation) {
  std::vector<std::unique_ptr<Provider>> providers;
  for (System system : simulation.options().systems) {
    providers.push_back(std::make_unique<SimProvider>(simulation, system));
  }
  return providers;
}

}  // namespace tbx::sim
