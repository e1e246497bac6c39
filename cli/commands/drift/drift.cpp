// tbx drift: which fields of reality differ from the file.
#include "engine/views/drift/drift.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/observe/from_snapshot.h"
#include "cli/commands/status/cluster_page.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/last_applied.h"
#include "cli/session/last_watched.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "engine/facts/machine_paths.h"
#include "engine/views/status/status.h"
#include "engine/watch/since.h"
#include "specs/base/assertion.h"

namespace tbx {
namespace {

struct DriftView {
  const Drift& drift;
  const ClusterSpec& wanted;
  const Streams& streams;
  const Observed& found;
  std::string arguments;                      ///< by which every command finds the same cluster
  bool is_of_now = true;                      ///< false: a snapshot is compared
  const std::optional<ClusterSpec>& applied;  ///< as in Compared
  const std::optional<WatchState>& watched;
  const std::filesystem::path& folder;
};

std::string drift_as_text(const DriftView& view) {
  return drift_to_text(view.drift, style_of(view.streams, view.streams.out_terminal));
}
std::string drift_as_json(const DriftView& view) { return drift_to_json(view.drift); }
std::string drift_as_markdown(const DriftView& view) { return drift_to_markdown(view.drift); }
std::string drift_as_junit(const DriftView& view) { return drift_to_junit(view.drift, view.wanted); }
std::string drift_as_page(const DriftView& view) {
  return cluster_page({.wanted = view.wanted,
                       .found = view.found,
                       .arguments = view.arguments,
                       .is_of_now = view.is_of_now,
                       .applied = view.applied,
                       .watched = view.watched,
                       .folder = view.folder});
}

struct DriftFormat {
  std::string_view name;
  std::string (*document)(const DriftView& view);
  bool is_report = false;  ///< may be published, so paths of the host are taken out
};

/// What is compared.
struct Compared {
  ClusterSpec wanted;  ///< masked
  Observed found;
  std::filesystem::path folder;        ///< of the cluster's files
  std::optional<ClusterSpec> applied;  ///< the file as it was applied last, masked; empty if that is not known
  std::optional<WatchState> watched;   ///< tells since when things differ; empty if nobody watches the cluster
};

std::optional<Compared> compared_with_snapshot(const DriftArguments& arguments, const Streams& streams) {
  std::optional<FromSnapshot> opened = open_snapshot(arguments.from, arguments.spec, arguments.sim, streams);
  if (!opened) return {};
  return Compared{std::move(opened->wanted), std::move(opened->snapshot.observed), std::move(opened->folder), {}, {}};
}

std::optional<Compared> compared_with_world(const DriftArguments& arguments, const Streams& streams) {
  const std::optional<Session> session =
      open_session(arguments.spec, arguments.sim, "drift", streams, NeededSecrets::none);
  if (!session) return {};
  Observed found = look_at(*session, session->outside->providers(), streams);
  return Compared{session->mask(session->spec), std::move(found), session->folder, last_applied(*session, streams),
                  last_watched(session->folder, arguments.sim)};
}

/// `is_report`: it may be published. rejected: with --ignore-edits, and what was applied last is not known.
Result<Drift> drift_between(const Compared& compared, const DriftArguments& arguments, bool is_report) {
  const auto plan_for = [&](const ClusterSpec& spec) {
    if (is_report) return make_plan(without_machine_paths(spec), without_machine_paths(compared.found));
    Plan plan = make_plan(spec, compared.found);
    name_folder_as_seen(plan, compared.folder);
    return plan;
  };
  if (!arguments.ignores_edits) return compared_plan(compared.wanted, compared.applied, plan_for).drift;
  if (compared.applied) return drift_of(plan_for(*compared.applied));
  if (!arguments.from.empty()) {
    return failure(ErrorKind::rejected,
                   "--ignore-edits does not work with --from: the output of tbx observe does not say which file was "
                   "applied last. Leave out one of the two options");
  }
  return failure(ErrorKind::rejected,
                 fmt::format("--ignore-edits: tbx has no record here of what was applied last. To make one, run:\n"
                             "  tbx apply {}{}",
                             arguments.spec, sim_words(arguments.sim)));
}

/// One row for each choice of `tbx drift --format`.
constexpr std::array drift_formats{DriftFormat{"text", drift_as_text}, DriftFormat{"json", drift_as_json},
                                   DriftFormat{"markdown", drift_as_markdown, true},
                                   DriftFormat{"junit", drift_as_junit, true},
                                   DriftFormat{"html", drift_as_page, true}};

}  // namespace

ExitCode run_command(const DriftArguments& arguments, Streams& streams) {
  const auto compared =
      arguments.from.empty() ? compared_with_world(arguments, streams) : compared_with_snapshot(arguments, streams);
  if (!compared) return ExitCode::failed;
  const auto& [wanted, found, folder, applied, watched] = *compared;
  const auto* format = std::ranges::find(drift_formats, arguments.format, &DriftFormat::name);
  TBX_ASSERT(format != drift_formats.end(), "tbx does not know the format that --format names");
  Result<Drift> drifted = drift_between(*compared, arguments, format->is_report);
  if (!drifted) {
    say_error(streams, drifted.error());
    return ExitCode::failed;
  }
  if (watched) add_since(*watched, *drifted);
  const Drift& drift = *drifted;
  if (drift.is_asleep && arguments.format == "text") {
    streams.out << asleep_text(Ownership(wanted, found), arguments.spec + sim_words(arguments.sim)) << '\n';
    return ExitCode::done;
  }
  streams.out << format->document({drift, wanted, streams, found, arguments.spec + sim_words(arguments.sim),
                                   arguments.from.empty(), applied, watched, folder});
  return strongest({drift.refused.empty() ? ExitCode::done : ExitCode::refused,
                    drift.drifted() ? ExitCode::changes : ExitCode::done,
                    drift.complete() ? ExitCode::done : ExitCode::unobservable});
}

}  // namespace tbx
