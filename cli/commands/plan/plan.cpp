// tbx plan: shows what an apply would do, and changes nothing.
#include <fmt/format.h>

#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/observe/facts_age.h"
#include "cli/commands/observe/from_snapshot.h"
#include "cli/commands/plan/plan_file.h"
#include "cli/commands/plan/plan_output.h"
#include "cli/commands/plan/plan_warnings.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/last_applied.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "engine/facts/machine_paths.h"
#include "engine/plan/impact_limit.h"
#include "engine/views/status/status.h"
#include "providers/store/host_times.h"
#include "specs/load/load.h"
#include "specs/load/other_files.h"

namespace tbx {
namespace {

ExitCode exit_code_of(const Plan& plan, bool is_detailed) {
  const bool has_changes = !plan.actions.empty() || !plan.refused.empty();
  return strongest({plan.refused.empty() ? ExitCode::done : ExitCode::refused,
                    is_detailed && has_changes ? ExitCode::changes : ExitCode::done,
                    plan.complete() ? ExitCode::done : ExitCode::unobservable});
}

/// The spec and the facts that a plan is made from.
struct Inputs {
  const ClusterSpec& spec;
  const ClusterSpec& wanted;  ///< the same, masked
  const std::vector<ValueOrigin>& origins;
  const Observed& found;
  const std::filesystem::path& folder;  ///< of the cluster's files
  Outside* outside = nullptr;           ///< null: the facts come from a snapshot
  std::string taken_at = {};            ///< of the snapshot; empty: of none, or not known
  std::optional<ClusterSpec> applied = {};
};

/// False after an error, which it has reported.
bool save(const PlanArguments& arguments, const Inputs& inputs, const Streams& streams) {
  const PlanFileNames names{.plan = arguments.output, .spec = arguments.spec};
  auto sources = spec_sources(names, inputs.spec, inputs.origins);
  const auto problem =
      sources ? write_plan_file(names, saved_plan_of(inputs.wanted, inputs.found, *std::move(sources), inputs.taken_at))
              : std::optional(sources.error());
  if (problem) {
    say_error(streams, *problem);
    return false;
  }
  say(streams,
      fmt::format("Saved to {0}. Once reviewed: tbx apply {0}{1}", arguments.output, sim_words(arguments.sim)));
  return true;
}

ExitCode show_plan(const PlanArguments& arguments, const Inputs& inputs, Streams& streams) {
  Plan plan = is_published(arguments.format)
                  ? make_plan(without_machine_paths(inputs.wanted), without_machine_paths(inputs.found))
                  : make_plan(inputs.wanted, inputs.found);
  if (!is_published(arguments.format)) name_folder_as_seen(plan, inputs.folder);
  plan = limited_to(std::move(plan), arguments.at_most);
  if (!arguments.output.empty() && !save(arguments, inputs, streams)) return ExitCode::failed;
  if (plan.is_of_sleeper() && arguments.format == "text") {
    streams.out << asleep_text(Ownership(inputs.wanted, inputs.found), arguments.spec + sim_words(arguments.sim))
                << '\n';
    return ExitCode::done;
  }
  const HostTimes times = arguments.sim.file.empty() ? read_host_times() : HostTimes();
  streams.out << plan_document({.plan = plan,
                                .wanted = inputs.wanted,
                                .found = inputs.found,
                                .streams = streams,
                                .times = times,
                                .taken_at = inputs.taken_at,
                                .arguments = arguments.spec + sim_words(arguments.sim),
                                .is_of_now = arguments.from.empty(),
                                .applied = inputs.applied,
                                .folder = inputs.folder},
                               arguments.format);
  if (const std::string due = inputs.outside != nullptr ? inputs.outside->foresee(plan) : ""; !due.empty())
    say(streams, due);
  say_what_stays(inputs.spec, inputs.found, streams);
  const PlannedFrom from{arguments.sim, arguments.spec, inputs.spec, inputs.found};
  say_trouble_with_talos(from, streams);
  // A snapshot may be of another host.
  if (arguments.format == "text" && arguments.from.empty() && !plan.converged()) say_host_warnings(plan, from, streams);
  return exit_code_of(plan, arguments.detailed_exit_code);
}

/// A saved plan is applied only where its secrets are still the same.
NeededSecrets needed_secrets(const PlanArguments& arguments) {
  return arguments.output.empty() ? NeededSecrets::none : NeededSecrets::all;
}

ExitCode plan_from_snapshot(const PlanArguments& arguments, Streams& streams) {
  const std::optional<FromSnapshot> opened = open_snapshot(arguments.from, arguments.spec, arguments.sim, streams);
  if (!opened) return ExitCode::failed;
  return show_plan(arguments,
                   {.spec = *opened->loaded.spec,
                    .wanted = opened->wanted,
                    .origins = opened->loaded.origins,
                    .found = opened->snapshot.observed,
                    .folder = opened->folder,
                    .taken_at = opened->snapshot.taken_at},
                   streams);
}

/// As it was saved, without a look at the cluster or its file.
ExitCode show_saved_plan(const PlanArguments& arguments, Streams& streams) {
  if (!arguments.from.empty() || !arguments.output.empty()) {
    say_error(
        streams,
        fmt::format("{} is a saved plan, which tbx plan can only show. Use --from and --output with a cluster file",
                    arguments.spec));
    return ExitCode::failed;
  }
  const Result<SavedPlan> saved = read_plan_file(arguments.spec);
  if (!saved) {
    say_error(streams, saved.error());
    return ExitCode::failed;
  }
  const Plan plan = limited_to(plan_of(*saved), arguments.at_most);
  streams.out << plan_document({.plan = plan,
                                .wanted = saved->spec,
                                .found = saved->observed,
                                .streams = streams,
                                .times = HostTimes(),
                                .taken_at = saved->taken_at,
                                .is_of_now = false,
                                .digests = &saved->digests},
                               arguments.format);
  if (const std::string age = age_of_facts(saved->taken_at); !age.empty()) {
    say(streams, fmt::format("This plan was made from a snapshot that was taken {}.", age));
  }
  return exit_code_of(plan, arguments.detailed_exit_code);
}

bool is_plan_itself(const std::string& file) {
  const auto text = read_file_from_disk(path_from_text(file));
  return text && is_plan_of_tbx(*text);
}

}  // namespace

ExitCode run_command(const PlanArguments& arguments, Streams& streams) {
  if (is_plan_itself(arguments.spec)) return show_saved_plan(arguments, streams);
  if (!arguments.from.empty()) return plan_from_snapshot(arguments, streams);
  const std::optional<Session> session =
      open_session(arguments.spec, arguments.sim, "plan", streams, needed_secrets(arguments));
  if (!session) return ExitCode::failed;
  const ClusterSpec wanted = session->mask(session->spec);
  const Observed found = look_at(*session, session->outside->providers(), streams);
  return show_plan(arguments,
                   {.spec = session->spec,
                    .wanted = wanted,
                    .origins = session->origins,
                    .found = found,
                    .folder = session->folder,
                    .outside = session->outside.get(),
                    .applied = arguments.format == "html" ? last_applied(*session, streams) : std::nullopt},
                   streams);
}

}  // namespace tbx
