// tbx start: starts a cluster again after tbx stop, and says when the cluster works.
#include <fmt/format.h>

#include <algorithm>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/plan/plan_output.h"
#include "cli/session/change.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "engine/facts/ownership.h"
#include "providers/store/host_times.h"

namespace tbx {
namespace {

/// Whether the host answered, and has nothing of this cluster.
bool is_absent(const ClusterSpec& spec, const Observed& found) {
  return found.host.presence == Presence::present && !is_on_host(Ownership(spec, found));
}

/// Starting VMs needs no confirmation. Recreating a deleted VM does, because the user did not ask for that.
bool needs_agreement(const Plan& plan) {
  return std::ranges::any_of(plan.actions,
                             [](const Action& action) { return std::holds_alternative<CreateMachine>(action.op); });
}

std::string awake_text(const ClusterSpec& spec, const Observed& found) {
  if (found.kubernetes.presence != Presence::present) {
    return fmt::format("The VMs of {} run, but Kubernetes is not installed yet.", spec.name);
  }
  const auto nodes = std::ranges::count(found.kubernetes.nodes, true, &KubernetesNode::ready);
  const auto routes = std::ranges::count(found.access.probes, true, &ProbeState::answers);
  std::string text = fmt::format("{} runs: etcd and Kubernetes answer, {} Ready", spec.name,
                                 counted(static_cast<std::size_t>(nodes), "Node is", "Nodes are"));
  if (routes > 0)
    text += fmt::format(", {}", counted(static_cast<std::size_t>(routes), "route answers", "routes answer"));
  return text + ".";
}

/// `tbx start` does not apply edits of the file. This text says how many actions wait for an apply.
std::string waiting_text(const Plan& left, const std::string& arguments) {
  const std::size_t count = left.actions.size() + left.refused.size();
  if (count == 0) return {};
  return fmt::format("The cluster does not match its file yet: {}. To see the plan: tbx plan {}\n",
                     counted(count, "action is needed", "actions are needed"), arguments);
}

}  // namespace

ExitCode run_command(const StartArguments& arguments, Streams& streams) {
  const std::optional<Session> session =
      open_session(arguments.spec, arguments.sim, "start", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  const ClusterSpec& spec = session->spec;
  const std::string arguments_of_all = arguments.spec + sim_words(arguments.sim);
  Observed found = look_at(*session, session->outside->providers(), streams);
  if (is_absent(spec, found)) {
    say_error(streams, fmt::format("{} does not exist yet. To create it: tbx apply {}", spec.name, arguments_of_all));
    return ExitCode::failed;
  }
  Plan plan = make_wake_plan(session->mask(spec), found);
  name_folder_as_seen(plan, session->folder);
  std::string effort;
  if (!plan.converged()) {
    streams.out << plan_text(plan, spec, streams, session->is_rehearsal() ? HostTimes() : read_host_times())
                << std::flush;
    const std::string text = fmt::format("Start {}, and recreate its deleted VMs?", spec.name);
    if (needs_agreement(plan) && !is_agreed(plan, arguments.question, text, streams)) return ExitCode::failed;
    auto result = change(*session,
                         {.planner = make_wake_plan,
                          .providers = session->outside->providers(),
                          .first = {std::move(plan), std::move(found)},
                          .events_file = arguments.events},
                         streams);
    if (!result) return ExitCode::failed;
    if (result->exit_code != ExitCode::done) return result->exit_code;
    append_wrapped(effort, "", fmt::format("It took {}.", effort_text(*result, *session)),
                   {.width = width_of(streams)});
    found = std::move(result->found);
  }
  streams.out << (effort.empty() ? "" : "\n") << awake_text(spec, found) << '\n'
              << effort << waiting_text(make_plan(session->mask(spec), found), arguments_of_all);
  return ExitCode::done;
}

}  // namespace tbx
