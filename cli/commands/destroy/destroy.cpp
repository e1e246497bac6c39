// tbx destroy: names what goes, asks for the cluster's name, deletes, and looks whether anything is left.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/plan/plan_output.h"
#include "cli/session/change.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "engine/facts/clusters_on_host.h"
#include "engine/facts/ownership.h"
#include "engine/rules/host_rules.h"
#include "providers/store/credentials.h"
#include "specs/base/text_layout.h"
#include "specs/load/load.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

bool is_protected(const Plan& plan) {
  return std::any_of(plan.refused.begin(), plan.refused.end(),
                     [](const Refused& each) { return each.rule == "protected"; });
}

std::string files_text(const Session& session) {
  const std::vector<std::filesystem::path> files = credential_files(session.folder);
  if (files.empty()) return {};
  std::string text = "\nFiles that will be deleted, too:\n";
  for (const std::filesystem::path& file : files) text += fmt::format("  - {}\n", shown_path(file));
  return text;
}

/// The cluster of this name on the host, if its secrets are not in this folder: then only the name is known, and the
/// cluster may be another folder's. Empty: the secrets are here, or the host has no such cluster. If the host has
/// several, the plan refuses to destroy any.
std::optional<ClusterOnHost> known_by_name_alone(const ClusterSpec& spec, const Observed& found) {
  std::vector<ClusterOnHost> clusters;
  if (found.credentials.cluster_id.empty()) clusters = clusters_named(found.host, spec.name);
  return clusters.size() == 1 ? std::optional(std::move(clusters.front())) : std::nullopt;
}

/// What somebody would lose whose cluster only has the same name.
std::string loss_text(const ClusterOnHost& cluster) {
  std::string text = fmt::format(
      "\ntbx has no secrets.yaml for the cluster {}, so it can't tell whether the cluster is yours. You would lose:\n",
      cluster.name);
  for (const Machine* machine : cluster.machines) {
    text += fmt::format("  - {}: {}, {} of memory\n", printable(machine->name),
                        counted(static_cast<std::size_t>(machine->cpu_count), "CPU"), memory_text(machine->memory_mib));
  }
  for (const Disk* disk : cluster.disks) text += fmt::format("  - {}: {}Gi\n", printable(disk->path), disk->size_gib);
  if (!cluster.made_on.empty()) text += fmt::format("The cluster was made on {}.\n", cluster.made_on);
  if (!cluster.made_from.empty())
    text += fmt::format("The cluster was made from the file {}.\n", printable(cluster.made_from));
  return text;
}

/// VMs of another cluster that has the same name, but other secrets. Empty if the host has any VM of this cluster.
std::vector<std::string> namesakes(const ClusterSpec& spec, const Observed& found) {
  const Ownership ours(spec, found);
  std::vector<std::string> names;
  for (const Machine& machine : found.host.machines) {
    if (ours.is_ours(machine)) return {};
    if (machine.mark.cluster == spec.name) names.push_back(machine.name);
  }
  return names;
}

/// Tells somebody who brought back the secrets of an earlier cluster that the later one goes on running.
std::string namesakes_text(const Session& session, const Observed& found) {
  const std::vector<std::string> names = namesakes(session.spec, found);
  if (names.empty()) return {};
  return fmt::format(
      "\nNot deleted: {} {} of another cluster named {}, whose secrets are not those in {}. To delete that cluster, "
      "put its secrets.yaml there.\n",
      names.size() == 1 ? "the VM" : "the VMs", fmt::join(names, ", "), session.spec.name, shown_path(session.folder));
}

/// Asks for the cluster's ID, which nobody types by habit, and no script either.
ExitCode agree_to_lose(const ClusterOnHost& cluster, const Session& session, Question question,
                       const Streams& streams) {
  const std::string id = short_id(cluster.cluster_id);
  if (question == Question::answered_yes || !can_ask(streams) || id.empty()) {
    say_error(streams,
              fmt::format(
                  "tbx has no secrets.yaml for the cluster {}, so it may be somebody else's, and --yes is not enough "
                  "to delete it. If this is not the cluster that you mean, change metadata.name. To delete it, copy "
                  "its secrets.yaml into {}, or run tbx destroy without --yes in a terminal and type the cluster's ID",
                  cluster.name, shown_path(session.folder)));
    say(streams, "Nothing was deleted.");
    return ExitCode::refused;
  }
  const auto answer = ask(streams, fmt::format("This can't be undone. Type this cluster's ID, {}, to delete it:", id));
  if (answer == id) return ExitCode::done;
  say(streams, "That is not the cluster's ID. Nothing was deleted.");
  return ExitCode::failed;
}

bool is_agreed(const Session& session, Question question, const Streams& streams) {
  if (question == Question::answered_yes) return true;
  if (!can_confirm(streams)) return false;
  const std::string& name = session.spec.name;
  const auto answer =
      ask(streams, fmt::format("This can't be undone. Type the cluster's name, {}, to delete all of it{}:", name,
                               in_world(session)));
  if (answer == name) return true;
  say(streams, "That is not the cluster's name. Nothing was deleted.");
  return false;
}

std::string proof_text(const ConvergeResult& result, const Session& session) {
  const std::string effort = result.rounds == 0 ? "" : fmt::format(" It took {}.", effort_text(result, session));
  return fmt::format(
      "\ntbx checked again: nothing of cluster {} is left, no VM, disk, credentials or line in the hosts file.{}\n",
      session.spec.name, effort);
}

/// `nameless`: a cluster of which only the name is known; the user may mean another one of that name.
ExitCode refuse(const Plan& plan, const std::optional<ClusterOnHost>& nameless, const Streams& streams) {
  if (nameless) {
    say_error(streams, fmt::format("this host has a cluster named {}{}, and tbx has no secrets.yaml for it. If this is "
                                   "the cluster that you mean, put its secrets.yaml back into its folder below _out. "
                                   "If not, give your cluster another name (metadata.name)",
                                   nameless->name, where_it_was_made(nameless->made_from)));
  }
  for (const Refused& each : plan.refused) {
    say_error(streams, fmt::format("{} is refused ({}): {}", id_of(each.op), each.rule, each.reason));
  }
  say(streams, "Nothing was deleted.");
  return ExitCode::refused;
}

}  // namespace

ExitCode run_command(const DestroyArguments& arguments, Streams& streams) {
  const std::optional<Session> session =
      open_session(arguments.spec, arguments.sim, "destroy", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  // The host and its hosts file are enough: the cluster itself may no longer answer.
  std::vector<Provider*> providers = session->outside->only({System::hyperv, System::access});
  Observed found = look_at(*session, providers, streams);
  Plan plan = make_destroy_plan(session->mask(session->spec), found);
  name_folder_as_seen(plan, session->folder);
  const std::optional<ClusterOnHost> nameless = known_by_name_alone(session->spec, found);
  if (is_protected(plan)) return refuse(plan, nameless, streams);
  if (plan.converged()) {
    streams.out << fmt::format("There is no cluster {}, so there is nothing to delete.\n", session->spec.name)
                << namesakes_text(*session, found) << std::flush;
    say_what_stays(session->spec, found, streams);
    return ExitCode::done;
  }
  const bool is_at_risk = nameless && !plan.actions.empty();
  streams.out << plan_text(plan, session->spec, streams) << files_text(*session)
              << (is_at_risk ? loss_text(*nameless) : "") << namesakes_text(*session, found) << std::flush;
  if (is_at_risk) {
    const ExitCode agreed = agree_to_lose(*nameless, *session, arguments.question, streams);
    if (agreed != ExitCode::done) return agreed;
    found.credentials.cluster_id = nameless->cluster_id;  // from now on this one is meant, and no other of its name
  } else if (!plan.actions.empty() && !is_agreed(*session, arguments.question, streams)) {
    return ExitCode::failed;
  }

  const auto result = change(*session,
                             {.planner = make_destroy_plan,
                              .providers = std::move(providers),
                              .first = {plan, found},
                              .events_file = arguments.events},
                             streams);
  if (!result) return ExitCode::failed;
  if (result->exit_code == ExitCode::done) streams.out << proof_text(*result, *session);
  return result->exit_code;
}

}  // namespace tbx
