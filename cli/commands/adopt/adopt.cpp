// tbx adopt: shows the clusters of this host that tbx did not make, takes one over, or gives one back.
#include <algorithm>
#include <ostream>

#include <fmt/format.h>

#include "cli/commands/adopt/find_clusters.h"
#include "cli/commands/adopt/found_clusters_text.h"
#include "cli/commands/commands.h"
#include "cli/commands/plan/plan_output.h"
#include "cli/session/change.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/last_applied.h"
#include "cli/terminal/messages.h"
#include "cli/terminal/progress.h"
#include "engine/adopt/adoption.h"
#include "engine/adopt/take_over.h"
#include "engine/plan/impact_limit.h"
#include "engine/run/look.h"
#include "providers/store/credentials.h"
#include "providers/support/files/output_file.h"
#include "providers/support/files/private_file.h"
#include "specs/base/text_layout.h"
#include "specs/load/load.h"
#include "specs/versions/versions.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

/// A cluster that tbx can take over, with the text of its cluster file.
struct Candidate {
  FoundCluster cluster;
  std::string file;
  Plan shown;  ///< the first plan of that file, as the user saw it
};

/// The file gets a folder of its own, because the user's scripts delete `_out` in their folder.
std::string file_for(const FoundCluster& cluster) { return cluster.name + "/cluster.yaml"; }

std::string command_line(const AdoptArguments& arguments) {
  const std::string talosconfig = arguments.talosconfig.empty() ? "" : " --talosconfig " + arguments.talosconfig;
  const std::string undo = arguments.undo.empty() ? "" : " --undo " + arguments.undo;
  return fmt::format("tbx adopt{}{}{}", talosconfig, undo, sim_words(arguments.sim));
}

/// tbx never replaces a user's file. A file with the same text is left from an interrupted tbx adopt.
Status may_write(const std::string& name, const std::string& text) {
  const fs::path path = path_from_text(name);
  std::error_code error;
  if (!fs::exists(path, error) || read_private_file(path) == text) return {};
  return failure(ErrorKind::rejected,
                 fmt::format("{} already exists: move or rename it, then run tbx adopt again", name));
}

Status write_cluster_file(const std::string& name, const std::string& text) {
  const fs::path path = path_from_text(name);
  std::error_code ignored;  // the write below reports the error
  fs::create_directories(path.parent_path(), ignored);
  const auto problem = write_file(path, text);
  return problem ? failure(ErrorKind::rejected, *problem) : Status();
}

/// Saves the secrets, a backup and the cluster file. This comes before any change to the cluster or its VMs.
Status save(const Candidate& candidate, const AdoptArguments& arguments, const Streams& streams) {
  const std::string file = file_for(candidate.cluster);
  const fs::path folder = cluster_folder(file, arguments.sim, candidate.cluster.name);
  const Patience patience(streams, "Saving the cluster's secrets, its machine configs and a snapshot of etcd ...");
  return may_write(file, candidate.file)
      .and_then([&] {
        prepare_cluster_folder(folder, file);
        return save_cluster(arguments.sim, arguments.talosconfig, candidate.cluster, folder);
      })
      .and_then([&] { return write_cluster_file(file, candidate.file); });
}

bool has_only_steps_of(const Plan& shown, const Plan& plan) {
  return std::ranges::all_of(plan.actions, [&](const Action& action) {
    return std::ranges::any_of(shown.actions, [&](const Action& seen) { return seen.op == action.op; });
  });
}

/// Observes the cluster again, as later commands will. Carries out the first plan if the user agreed to it as part of
/// the adoption, and otherwise only shows the plan.
ExitCode apply_first_plan(Session& session, const Plan& shown, const Streams& streams) {
  Observed found = look_at(session, session.outside->providers(), streams);
  Plan plan = make_plan(session.mask(session.spec), found);
  if (!is_part_of_adoption(shown) || !is_part_of_adoption(plan) || !has_only_steps_of(shown, plan)) {
    name_folder_as_seen(plan, session.folder);
    streams.out << fmt::format("\ntbx manages {} now. What the first apply would do:\n\n", session.spec.name)
                << plan_text(plan, session.spec, streams) << std::flush;
    return ExitCode::done;
  }
  session.command_line = "tbx apply " + session.spec_file + sim_words(session.sim);
  const Planner in_place = always_limited_to(make_plan, Impact::in_place);
  const auto result = change(
      session,
      {.planner = in_place, .providers = session.outside->providers(), .first = {std::move(plan), std::move(found)}},
      streams);
  const ExitCode exit = result ? result->exit_code : ExitCode::failed;
  if (exit == ExitCode::done) keep_as_applied(session, streams);
  streams.out << fmt::format("\ntbx manages {} now. {}\n", session.spec.name,
                             exit == ExitCode::done ? "The cluster matches its file." : "Some steps are left to do.")
              << std::flush;
  return exit;
}

void say_what_to_know(const Session& session, const Streams& streams) {
  say(streams, fmt::format("The cluster's file is {}. Its secrets, and a backup of the cluster as it was, are in {}: "
                           "keep both safe. The old talosconfig and machine configs still give access to the cluster, "
                           "so keep them safe, too, or delete them.",
                           session.spec_file, shown_path(session.folder)));
  say(streams, fmt::format("The nodes keep their names, and their disks stay where they are. To give a node tbx's name "
                           "and folder later, end the protection and replace the node, which deletes its local data. "
                           "To see the steps: tbx plan {} --replace NODE{}",
                           session.spec_file, sim_words(session.sim)));
}

ExitCode take_over(const Candidate& candidate, const AdoptArguments& arguments, const Streams& streams) {
  if (const Status saved = save(candidate, arguments, streams); !saved) {
    say_error(streams, saved.error());
    say(streams, "Nothing was changed in the cluster or on its VMs.");
    return ExitCode::failed;
  }
  std::optional<Session> session =
      open_session(file_for(candidate.cluster), arguments.sim, "adopt", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  session->command_line = command_line(arguments);
  const auto planner = [adoptions = adoptions_of(candidate.cluster, session->spec)](const ClusterSpec& wanted,
                                                                                    const Observed& found) {
    return make_adoption_plan(adoptions, wanted, found);
  };
  std::vector<Provider*> providers = session->outside->only({System::hyperv});
  Observed found = look_at(*session, providers, streams);
  Plan plan = planner(session->mask(session->spec), found);
  const auto result = change(
      *session, {.planner = planner, .providers = std::move(providers), .first = {std::move(plan), std::move(found)}},
      streams);
  if (!result) return ExitCode::failed;
  if (result->exit_code != ExitCode::done) return result->exit_code;
  const ExitCode exit = apply_first_plan(*session, candidate.shown, streams);
  say_what_to_know(*session, streams);
  return exit;
}

ExitCode give_back(const AdoptArguments& arguments, const Streams& streams) {
  std::optional<Session> session = open_session(arguments.undo, arguments.sim, "adopt", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  session->command_line = command_line(arguments);
  std::vector<Provider*> providers = session->outside->only({System::hyperv});
  Observed found = look_at(*session, providers, streams);
  Plan plan = make_release_plan(session->mask(session->spec), found);
  if (plan.converged()) {
    streams.out << fmt::format("tbx does not manage any VM of {}, so there is nothing to undo.\n", session->spec.name);
    return ExitCode::done;
  }
  streams.out << plan_text(plan, session->spec, streams) << std::flush;
  const std::string question = fmt::format("Give {} back{}?", session->spec.name, in_world(*session));
  if (!is_agreed(plan, arguments.question, question, streams)) return ExitCode::failed;
  const auto result = change(
      *session,
      {.planner = make_release_plan, .providers = std::move(providers), .first = {std::move(plan), std::move(found)}},
      streams);
  if (!result) return ExitCode::failed;
  if (result->exit_code == ExitCode::done) {
    std::string text = "\n";
    append_wrapped(text, "",
                   fmt::format("tbx no longer manages {}. Its nodes keep the settings that tbx gave them. {} and the "
                               "files in {} are still there: delete them when you no longer need them.",
                               session->spec.name, session->spec_file, shown_path(session->folder)),
                   style_of(streams, streams.out_terminal));
    streams.out << text;
  }
  return result->exit_code;
}

/// Prints all clusters, and returns those that tbx can take over.
std::vector<Candidate> show_clusters(const FoundClusters& found, const HostState& host, const Streams& streams) {
  std::vector<Adoption> adoptions;
  std::vector<Candidate> candidates;
  for (const FoundCluster& cluster : found.clusters) {
    const Adoption& adoption = adoptions.emplace_back(adoption_of(cluster, host));
    if (adoption.obstacles.empty()) candidates.push_back({cluster, adoption.file, adoption.first_plan.value()});
  }
  streams.out << found_clusters_text(found, adoptions, host, style_of(streams, streams.out_terminal)) << std::flush;
  return candidates;
}

/// Takes over the clusters that the user agrees to.
ExitCode take_over_some(const std::vector<Candidate>& candidates, const AdoptArguments& arguments,
                        const Streams& streams) {
  const bool is_agreed = arguments.question == Question::answered_yes;
  if (candidates.empty()) {
    say(streams, "tbx changed nothing. When the causes above are fixed, run tbx adopt again.");
    return is_agreed ? ExitCode::refused : ExitCode::done;
  }
  if (is_agreed && candidates.size() > 1) {
    say_error(streams,
              "there are several clusters, and --yes takes over only a single one: run tbx adopt in a terminal, "
              "where it asks for each");
    return ExitCode::failed;
  }
  if (!is_agreed && !can_ask(streams)) {
    say(streams, "tbx changed nothing. To take the cluster over: " + command_line(arguments) + " --yes");
    return ExitCode::done;
  }
  ExitCode exit = ExitCode::done;
  for (const Candidate& candidate : candidates) {
    const std::string question =
        fmt::format("Let tbx manage the cluster {}? The cluster keeps running.", candidate.cluster.name);
    const ExitCode ended =
        is_agreed || is_confirmed(streams, question) ? take_over(candidate, arguments, streams) : ExitCode::failed;
    exit = ended == ExitCode::done ? exit : ended;
  }
  return exit;
}

}  // namespace

ExitCode run_command(const AdoptArguments& arguments, Streams& streams) {
  if (!arguments.undo.empty()) return give_back(arguments, streams);
  ClusterSpec any;
  any.talos_version = default_talos_version();
  HostState host;
  Result<FoundClusters> found;
  {
    const auto outside = wire(arguments.sim, any, cluster_folder("", arguments.sim, any.name), "tbx adopt");
    if (!outside) {
      say_error(streams, outside.error());
      return ExitCode::failed;
    }
    const Patience patience(streams, "Looking for clusters on this host. This takes a while ...");
    host = look((*outside)->only({System::hyperv}), any).host;
    if (host.presence != Presence::present) {
      say_error(streams, "Hyper-V could not be checked: " + host.reason);
      return ExitCode::unobservable;
    }
    found = find_clusters(arguments.sim, arguments.talosconfig, host);
  }
  if (!found) {
    say_error(streams, found.error());
    return ExitCode::failed;
  }
  const std::vector<Candidate> candidates = show_clusters(*found, host, streams);
  return found->clusters.empty() ? ExitCode::done : take_over_some(candidates, arguments, streams);
}

}  // namespace tbx
