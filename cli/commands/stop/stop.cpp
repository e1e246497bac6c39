// tbx stop: shuts all VMs of the cluster down, and records in their marks that they are off on purpose.
#include <fmt/format.h>

#include <algorithm>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/plan/plan_output.h"
#include "cli/session/change.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "engine/views/status/status.h"

namespace tbx {
namespace {

std::string how_it_is(const Session& session, const Observed& found) {
  const Ownership ours(session.spec, found);
  const bool has_machines =
      std::ranges::any_of(found.host.machines, [&](const Machine& machine) { return ours.is_ours(machine); });
  return has_machines ? asleep_text(ours, session.spec_file + sim_words(session.sim))
                      : fmt::format("{} has no VMs, so there is nothing to stop.", session.spec.name);
}

}  // namespace

ExitCode run_command(const StopArguments& arguments, Streams& streams) {
  const std::optional<Session> session =
      open_session(arguments.spec, arguments.sim, "stop", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  // A stop does not depend on Kubernetes or Helm, so tbx does not ask them.
  std::vector<Provider*> providers = session->outside->only({System::hyperv, System::talos});
  Observed found = look_at(*session, providers, streams);
  Plan plan = make_sleep_plan(session->mask(session->spec), found);
  name_folder_as_seen(plan, session->folder);
  if (plan.converged()) {
    streams.out << how_it_is(*session, found) << '\n';
    return ExitCode::done;
  }
  streams.out << plan_text(plan, session->spec, streams) << std::flush;
  if (!is_agreed(plan, arguments.question, fmt::format("Stop {}{}?", session->spec.name, in_world(*session)),
                 streams)) {
    return ExitCode::failed;
  }
  const auto result = change(*session,
                             {.planner = make_sleep_plan,
                              .providers = std::move(providers),
                              .first = {std::move(plan), std::move(found)},
                              .events_file = arguments.events},
                             streams);
  if (!result) return ExitCode::failed;
  if (result->exit_code == ExitCode::done) {
    streams.out << '\n' << how_it_is(*session, result->found) << '\n';
  } else if (result->exit_code == ExitCode::failed) {
    say(streams,
        "If a VM does not answer, power it off in PowerShell (Stop-VM NAME -TurnOff), then run tbx stop again");
  }
  return result->exit_code;
}

}  // namespace tbx
