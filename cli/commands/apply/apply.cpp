// tbx apply: plan, ask, execute, look again.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ostream>

#include "cli/commands/apply/apply_plan.h"
#include "cli/commands/apply/apply_report.h"
#include "cli/commands/commands.h"
#include "cli/commands/plan/plan_file.h"
#include "cli/commands/plan/plan_output.h"
#include "cli/commands/plan/plan_warnings.h"
#include "cli/commands/status/cluster_page.h"
#include "cli/session/change.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/last_applied.h"
#include "cli/terminal/messages.h"
#include "engine/facts/open_versions.h"
#include "engine/facts/ownership.h"
#include "engine/plan/impact_limit.h"
#include "engine/plan/schedule.h"
#include "engine/views/status/status.h"
#include "providers/store/host_times.h"
#include "providers/support/files/output_file.h"
#include "specs/did_you_mean.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

bool loses_data(const Plan& plan) {
  return std::ranges::any_of(plan.actions, [](const Action& action) { return action.impact == Impact::data_loss; });
}

std::string question_about(const Plan& plan, const Session& session) {
  return fmt::format("{}Apply {}{}{}?", loses_data(plan) ? "This deletes data. " : "",
                     plan.actions.size() == 1 ? "this action" : fmt::format("these {} actions", plan.actions.size()),
                     plan.complete() ? "" : ", and any further steps that tbx can plan only afterwards",
                     in_world(session));
}

/// In a script with an empty variable, this command may have meant another file, or a plan that was reviewed.
bool is_meant(const Plan& plan, const ApplyArguments& arguments, const Streams& streams) {
  if (arguments.is_spec_named || arguments.question == Question::ask || !loses_data(plan)) return true;
  say_error(streams,
            fmt::format("this plan deletes data. To confirm that with --yes, name the file: tbx apply {} --yes{}",
                        arguments.spec, sim_words(arguments.sim)));
  return false;
}

/// The machines that those nodes have now; empty: none. Says which names are no node's.
std::optional<Replacements> replacements_of(const std::vector<std::string>& nodes, const ClusterSpec& spec,
                                            const Observed& found, const Streams& streams) {
  Replacements replacements;
  std::vector<std::string> names;
  for (const NodeSpec& node : spec.nodes) names.push_back(node.name);
  for (const std::string& node : nodes) {
    if (wanted_node(spec, node) == nullptr) {
      say_error(streams,
                fmt::format("--replace: the file has no node {}{}", in_quotes(node), did_you_mean(node, names)));
      return {};
    }
    const Machine* machine = our_machine(found, spec, node);
    replacements[node] = machine == nullptr ? "" : machine->id;
  }
  return replacements;
}

/// Tells the user which versions a new cluster gets when the file names none: later applies keep them.
void say_chosen_versions(const ClusterSpec& file, const Observed& found, const Streams& streams) {
  const ClusterSpec wanted = with_running_versions(file, found);
  std::vector<std::string> chosen;
  if (wanted.talos_version_from == VersionFrom::tbx) chosen.push_back("Talos " + wanted.talos_version);
  if (wanted.kubernetes_version_from == VersionFrom::tbx) chosen.push_back("Kubernetes " + wanted.kubernetes_version);
  if (chosen.empty() || !why_releases_are_unknown(Ownership(wanted, found)).empty()) return;
  say(streams, fmt::format("The file names no version, so the new cluster gets {}. Later applies don't change that.",
                           fmt::join(chosen, " and ")));
}

/// False after an error, which it has reported.
bool write_report(const ApplyArguments& arguments, const Session& session, const ConvergeResult& result,
                  const Streams& streams) {
  const auto problem = write_file(path_from_text(arguments.report),
                                  cluster_page({.wanted = session.mask(session.spec),
                                                .found = result.found,
                                                .arguments = session.spec_file + sim_words(session.sim),
                                                .applied = last_applied(session, streams),
                                                .folder = session.folder}));
  if (problem) say_error(streams, *problem);
  return !problem;
}

ExitCode apply_spec(const ApplyArguments& arguments, Streams& streams) {
  const std::optional<Session> session = open_session(arguments.spec, arguments.sim, "apply", streams);
  if (!session) return ExitCode::failed;
  Observed found = look_at(*session, session->outside->providers(), streams);
  const std::optional<Replacements> replacements = replacements_of(arguments.replace, session->spec, found, streams);
  if (!replacements) return ExitCode::failed;
  Planner planner = [replacements = *replacements](const ClusterSpec& wanted, const Observed& seen) {
    return make_plan_replacing(wanted, seen, replacements);
  };
  say_chosen_versions(session->spec, found, streams);
  Plan plan = planner(session->mask(session->spec), found);
  if (plan.is_of_sleeper()) return leave_asleep(*session, found, streams);
  return apply_plan(*session, {std::move(plan), std::move(found)}, arguments, streams, std::move(planner));
}

}  // namespace

ExitCode leave_asleep(const Session& session, const Observed& found, const Streams& streams) {
  say_error(streams, fmt::format("nothing was applied: {}", asleep_text(Ownership(session.spec, found),
                                                                        session.spec_file + sim_words(session.sim))));
  return ExitCode::refused;
}

ExitCode apply_plan(const Session& session, FirstPlan first, const ApplyArguments& arguments, Streams& streams,
                    Planner planner) {
  first.plan = limited_to(std::move(first.plan), arguments.at_most);
  if (!arguments.report.empty()) {
    if (const auto place = place_for_output(arguments.report, session.spec_file); !place) {
      say_error(streams, place.error());
      return ExitCode::failed;
    }
  }
  const HostTimes times = session.is_rehearsal() ? HostTimes() : read_host_times();
  name_folder_as_seen(first.plan, session.folder);
  streams.out << plan_text(first.plan, session.spec, streams, times) << std::flush;
  if (const std::string due = session.outside->foresee(first.plan); !due.empty()) say(streams, due);
  say_what_stays(session.spec, first.found, streams);
  const PlannedFrom from{arguments.sim, session.spec_file, session.spec, first.found};
  say_trouble_with_talos(from, streams);
  if (!first.plan.converged()) say_host_warnings(first.plan, from, streams);
  if (!is_meant(first.plan, arguments, streams) ||
      !is_agreed(first.plan, arguments.question, question_about(first.plan, session), streams)) {
    return ExitCode::failed;
  }
  const auto result = change(session,
                             {.planner = always_limited_to(std::move(planner), arguments.at_most),
                              .providers = session.outside->providers(),
                              .first = std::move(first),
                              .events_file = arguments.events,
                              .max_rounds = arguments.max_rounds,
                              .parallel = arguments.parallel},
                             streams);
  if (!result) return ExitCode::failed;
  if (result->exit_code == ExitCode::done) {
    keep_as_applied(session, streams);
    streams.out << apply_report(*result, session, width_of(streams));
  }
  const bool is_reported = arguments.report.empty() || write_report(arguments, session, *result, streams);
  return is_reported || result->exit_code != ExitCode::done ? result->exit_code : ExitCode::failed;
}

ExitCode run_command(const ApplyArguments& arguments, Streams& streams) {
  if (!is_saved_plan(arguments.spec)) return apply_spec(arguments, streams);
  if (arguments.replace.empty()) return apply_saved_plan(arguments, streams);
  say_error(streams, "--replace can't change a saved plan: use it with the cluster's file");
  return ExitCode::failed;
}

}  // namespace tbx
