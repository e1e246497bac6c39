// tbx explain: one action of the plan, a safety rule, or one key of the file, with all that it rests on.
#include "engine/views/explain/explain.h"

#include <fmt/format.h>

#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/observe/from_snapshot.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "engine/facts/open_versions.h"
#include "engine/ops/op.h"
#include "engine/rules/rule_names.h"
#include "providers/store/credentials.h"
#include "specs/base/assertion.h"
#include "specs/base/json_text.h"
#include "specs/did_you_mean.h"
#include "specs/load/spec_value.h"

namespace tbx {
namespace {

/// The spec with its source texts, and the facts, from a look or from a snapshot.
struct Situation {
  ClusterSpec wanted;  ///< masked
  std::vector<ValueOrigin> origins;
  Sources sources;
  std::filesystem::path folder;
  Observed found;
  std::string seen_in;
};

std::optional<Situation> situation_of_snapshot(const ExplainArguments& arguments, const Streams& streams) {
  std::optional<FromSnapshot> opened = open_snapshot(arguments.from, arguments.spec, arguments.sim, streams);
  if (!opened) return {};
  return Situation{std::move(opened->wanted), std::move(opened->loaded.origins),    std::move(opened->loaded.sources),
                   std::move(opened->folder), std::move(opened->snapshot.observed), "the snapshot " + arguments.from};
}

std::optional<Situation> situation_of_world(const ExplainArguments& arguments, const Streams& streams) {
  std::optional<Session> session = open_session(arguments.spec, arguments.sim, "explain", streams, NeededSecrets::none);
  if (!session) return {};
  const std::string world = "the simulated world in " + arguments.sim.file;
  return Situation{session->mask(session->spec),
                   std::move(session->origins),
                   std::move(session->sources),
                   session->folder,
                   look_at(*session, session->outside->providers(), streams),
                   session->outside->is_simulated() ? world : std::string("a check just now")};
}

ExitCode show(Explanation explanation, const Situation& situation, Streams& streams) {
  name_folder_as_seen(explanation, situation.wanted.name, situation.folder);
  streams.out << explanation_to_text(explanation, style_of(streams, streams.out_terminal));
  return explanation.complete ? ExitCode::done : ExitCode::unobservable;
}

/// The default deadline of a kind of action, for files that set none. The error names the nearest known kind.
tl::expected<SpecValue, std::string> default_deadline(const std::string& kind) {
  std::vector<std::string> known;
  for (const OpTraits& traits : all_ops.rows) {
    if (traits.name == kind) return SpecValue{json_text(duration_text(traits.deadline_seconds)), "the default"};
    known.emplace_back(traits.name);
  }
  return tl::unexpected(fmt::format("{} is not a kind of action{}", in_quotes(kind), did_you_mean(kind, known)));
}

bool is_unset_deadline(const SpecPlace& place) {
  return !place.is_written && place.names.size() == 3 && place.names[1] == "deadlines";
}

ExitCode explain_path(const std::string& path, const ExplainInput& input, const Situation& situation,
                      const std::string& spec_file, Streams& streams) {
  const auto source = situation.sources.find(text_from_path(path_from_text(spec_file)));
  TBX_ASSERT(source != situation.sources.end(), "the text of the cluster file is missing");
  const ReadDocuments read = read_yaml(source->second, DocumentCount::one, reader_in_cluster_file);
  TBX_ASSERT(!read.documents.empty(), "the cluster file could not be read a second time");
  const Document& document = read.documents.front();
  const auto place = find_spec_place(document, path);
  if (!place) {
    say_error(streams, fmt::format("there is no key {}: {}", in_quotes(path), place.error()));
    return ExitCode::failed;
  }
  const std::optional<FingerprintKey> key = read_fingerprint_key(situation.folder);
  const SpecTexts texts{document, situation.origins, situation.sources, key ? &*key : nullptr};
  const auto value =
      is_unset_deadline(*place) ? default_deadline(place->names.back()) : value_of(*place, texts, input.wanted);
  if (!value) {
    say_error(streams, fmt::format("there is no key {}: {}", in_quotes(path), value.error()));
    return ExitCode::failed;
  }
  return show(explain_key(input, *place, *value), situation, streams);
}

ExitCode explain_action(const std::string& word, const ExplainInput& input, const Situation& situation,
                        Streams& streams) {
  const auto item = find_plan_item(input.plan, word);
  if (item) return show(explain_item(input, *item), situation, streams);
  std::string near = word.find('/') == std::string::npos ? near_spec_key(word) : "";
  const std::vector<std::string> rules(rule_names().begin(), rule_names().end());
  if (near.empty() && !item.error().has_suggestion) near = did_you_mean(word, rules);
  say_error(streams, near.empty()
                         ? item.error().message
                         : fmt::format("neither the plan nor the cluster file has {}{}", in_quotes(word), near));
  if (!input.plan.complete()) {
    say(streams, fmt::format("The plan is not complete: {}.", input.plan.unknown.front().reason));
  }
  return ExitCode::failed;
}

}  // namespace

ExitCode run_command(const ExplainArguments& arguments, Streams& streams) {
  const auto situation =
      arguments.from.empty() ? situation_of_world(arguments, streams) : situation_of_snapshot(arguments, streams);
  if (!situation) return ExitCode::failed;
  const ClusterSpec wanted = with_running_versions(situation->wanted, situation->found);
  PlanTrace trace;
  const Plan plan = make_plan_tracing(wanted, situation->found, trace);
  const ExplainInput input{plan, trace, wanted, situation->found, situation->seen_in};
  if (const auto rule = explain_rule(plan, arguments.subject)) return show(*rule, *situation, streams);
  if (!is_spec_path(arguments.subject)) return explain_action(arguments.subject, input, *situation, streams);
  return explain_path(arguments.subject, input, *situation, arguments.spec, streams);
}

}  // namespace tbx
