// tbx apply PLANFILE: the same look, the same plan, or nothing.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <ostream>

#include "cli/commands/apply/apply_plan.h"
#include "cli/commands/apply/moved.h"
#include "cli/commands/plan/plan_file.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "engine/facts/digest.h"
#include "engine/facts/machine_paths.h"
#include "engine/facts/open_versions.h"
#include "engine/facts/ownership.h"
#include "engine/run/look.h"
#include "engine/saved/other_steps.h"
#include "providers/store/credentials.h"
#include "specs/secrets/unknown_secret.h"
#include "specs/spec_json.h"

namespace tbx {
namespace {

/// The spec, and the files that it names, as far as they are missing.
std::vector<Moved> missing_files(const SavedPlan& saved, const std::string& spec_file) {
  std::vector<Moved> missing;
  const auto look_for = [&](const std::filesystem::path& path) {
    std::error_code ignored;
    if (!std::filesystem::exists(path, ignored))
      missing.push_back({text_from_path(path), "existed when the plan was made, and is gone now"});
  };
  const std::filesystem::path spec = path_from_text(spec_file);
  look_for(spec);
  if (!missing.empty() && saved.sources.relative_to == SpecBase::working_folder) {
    missing.front().how += ": run tbx in the folder where the plan was made";
  }
  for (const std::string& file : saved.sources.files) {
    // Of a file in a distant folder the plan has only a digest. The loader reports it if it is gone.
    if (!file.starts_with("(folder:")) look_for((spec.parent_path() / path_from_text(file)).lexically_normal());
  }
  return missing;
}

std::string count_of(const std::vector<Moved>& moved) {
  return moved.size() == 1 ? "1 value has changed" : fmt::format("{} values have changed", moved.size());
}

ExitCode make_a_new_plan(const ApplyArguments& arguments, const std::string& spec_file, const Streams& streams) {
  say(streams, fmt::format("Nothing was changed. Make a new plan, and have it reviewed:\n  tbx plan {} -o {}{}",
                           spec_file, arguments.spec, sim_words(arguments.sim)));
  return ExitCode::refused;
}

ExitCode refuse(const std::vector<Moved>& moved, const ApplyArguments& arguments, const std::string& spec_file,
                const Streams& streams) {
  say_error(streams, fmt::format("{} can't be applied: {} since the plan was made", arguments.spec, count_of(moved)));
  streams.err << moved_text(moved, style_of(streams, streams.err_terminal));
  return make_a_new_plan(arguments, spec_file, streams);
}

/// `moved`: what may be the reason.
ExitCode refuse(const std::vector<OtherStep>& steps, const std::vector<Moved>& moved, const ApplyArguments& arguments,
                const std::string& spec_file, const Streams& streams) {
  say_error(streams, fmt::format("{} can't be applied: tbx would now plan different steps", arguments.spec));
  std::vector<Moved> shown;
  for (const OtherStep& step : steps) shown.push_back({step.id, step.how});
  const TextStyle style = style_of(streams, streams.err_terminal);
  streams.err << moved_text(shown, style);
  if (!moved.empty()) {
    say(streams, fmt::format("{} since the plan was made:", count_of(moved)));
    streams.err << moved_text(moved, style);
  }
  return make_a_new_plan(arguments, spec_file, streams);
}

/// Whether Hyper-V answered when the plan was made, and doesn't now. tbx finds everything else through Hyper-V, so it
/// can't know whether anything has changed.
bool is_host_hidden(const SavedPlan& saved, const Observed& found) {
  return saved.observed.host.presence != Presence::unknown && found.host.presence == Presence::unknown;
}

/// A system that answered when the plan was made, and doesn't now. Null: there is none.
const Unknown* silent_system(const Plan& reviewed, const Plan& now) {
  const auto is_new = [&](const Unknown& unknown) {
    return std::ranges::find(reviewed.unknown, unknown.system, &Unknown::system) == reviewed.unknown.end();
  };
  const auto place = std::ranges::find_if(now.unknown, is_new);
  return place == now.unknown.end() ? nullptr : &*place;
}

ExitCode wait_for(const Unknown& silent, const ApplyArguments& arguments, const Streams& streams) {
  const std::string name(display_name(silent.system));
  say_error(streams, fmt::format("{} could not be checked: {}", name, silent.reason));
  say(streams, fmt::format("Nothing was changed. When {} answers again, run:\n  tbx apply {}{}", name, arguments.spec,
                           sim_words(arguments.sim)));
  return ExitCode::unobservable;
}

/// Whether the digests in the plan file are those of the spec and the facts, as far as these are still the same. A
/// snapshot holds less than a look.
bool has_digests_of(const SavedPlan& saved, const ClusterSpec& wanted, const Observed& found) {
  const bool is_same_spec = lacks_secrets(saved.spec) || saved.digests.spec_digest == spec_digest(wanted);
  const bool is_of_this_look =
      saved.taken_at.empty() && differences(saved.observed, without_machine_paths(found)).empty();
  return is_same_spec && (!is_of_this_look || saved.digests.observed_digest == observed_digest(found));
}

}  // namespace

ExitCode apply_saved_plan(const ApplyArguments& arguments, Streams& streams) {
  const Result<SavedPlan> saved = read_plan_file(arguments.spec);
  if (!saved) {
    say_error(streams, saved.error());
    return ExitCode::failed;
  }
  const std::string spec_file = spec_of_plan(*saved, arguments.spec);
  const auto refused = [&](const std::vector<Moved>& moved) { return refuse(moved, arguments, spec_file, streams); };
  if (const auto missing = missing_files(*saved, spec_file); !missing.empty()) return refused(missing);

  const std::optional<Session> session =
      open_session(spec_file, arguments.sim, "apply", streams, NeededSecrets::all, &saved->spec);
  if (!session) return ExitCode::failed;
  ClusterSpec wanted = session->mask(session->spec);
  take_earlier_values(saved->spec, wanted);
  const auto sources = spec_sources({.plan = arguments.spec, .spec = spec_file}, session->spec, session->origins);
  const auto edited = moved_in_spec(*saved, sources.value_or(saved->sources), wanted,
                                    shown_path(credential_paths(session->folder).secrets));
  if (!edited.empty()) return refused(edited);

  Observed found = look_at(*session, session->outside->providers(), streams);
  if (is_host_hidden(*saved, found)) {
    return wait_for({System::hyperv, found.host.reason}, arguments, streams);
  }
  if (is_asleep(Ownership(wanted, found))) return leave_asleep(*session, found, streams);
  if (const auto moved = moved_in_things(*saved, wanted, found); !moved.empty()) return refused(moved);
  const Plan reviewed = plan_of(*saved);
  Plan plan = make_plan(wanted, found);
  if (const auto others = other_steps(reviewed, plan); !others.empty()) {
    const auto moved = moved_in_facts(*saved, wanted, found);
    const Unknown* silent = silent_system(reviewed, plan);
    // What the host says is certain. The rest may only be starting.
    const bool has_host_changed =
        std::ranges::any_of(moved, [](const Moved& each) { return each.kind == ChangeKind::host_fact; });
    if (silent != nullptr && !has_host_changed) return wait_for(*silent, arguments, streams);
    return refuse(others, moved, arguments, spec_file, streams);
  }
  if (!has_digests_of(*saved, wanted, found)) {
    say_error(streams, fmt::format("{} was edited after tbx saved it: its digests don't match its content. Make a new "
                                   "plan",
                                   arguments.spec));
    return ExitCode::failed;
  }
  return apply_plan(*session, {std::move(plan), std::move(found)}, arguments, streams);
}

}  // namespace tbx
