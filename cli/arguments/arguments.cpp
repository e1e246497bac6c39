// From words to the options of one command.
#include "cli/arguments/arguments_of.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "cli/arguments/parse_words.h"
#include "specs/base/described.h"
#include "specs/did_you_mean.h"
#include "specs/load/load.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

using Parsed = tl::expected<Arguments, std::string>;

const std::vector<std::string> all_system_names{"hyperv", "talos", "kubernetes", "helm", "access"};

template <class Number>
tl::expected<Number, std::string> parse_number(std::string_view option, const std::string& text, Number least) {
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size() || !(number >= least)) {
    return tl::unexpected(
        fmt::format("{0} has to be a number of at least {2}, not {1}", option, in_quotes(text), least));
  }
  return number;
}

tl::expected<std::optional<int>, std::string> count_of(const ParsedWords& words, std::string_view option) {
  if (!words.has(option)) return std::optional<int>{};
  const auto number = parse_number<int>(option, words.value(option), 1);
  if (!number) return tl::unexpected(number.error());
  return std::optional<int>{*number};
}

tl::expected<std::set<System>, std::string> parse_systems(std::string_view list) {
  std::set<System> systems;
  while (!list.empty()) {
    const std::size_t comma = std::min(list.find(','), list.size());
    const std::string name(list.substr(0, comma));
    const std::optional<System> system = enum_value<System>(name);
    if (!system) {
      const std::string guess = did_you_mean(name, all_system_names);
      const std::string known = fmt::format("; use a list of {}", fmt::join(all_system_names, ","));
      return tl::unexpected(
          fmt::format("--sim-systems: there is no system {}{}", in_quotes(name), guess.empty() ? known : guess));
    }
    systems.insert(*system);
    list.remove_prefix(std::min(comma + 1, list.size()));
  }
  return systems;
}

tl::expected<SimArguments, std::string> parse_sim(const ParsedWords& words) {
  SimArguments sim;
  sim.file = words.has("--sim") ? words.value("--sim") : world_of_variable();
  sim.is_from_variable = !words.has("--sim") && !sim.file.empty();
  sim.log = words.value("--log");
  for (const std::string_view option : {"--sim-systems", "--pace"}) {
    if (sim.file.empty() && words.has(option)) {
      return tl::unexpected(fmt::format("{} works only together with --sim FILE", option));
    }
  }
  if (sim.file.empty()) return sim;
  const std::string list =
      words.has("--sim-systems") ? words.value("--sim-systems") : fmt::format("{}", fmt::join(all_system_names, ","));
  auto systems = parse_systems(list);
  if (!systems) return tl::unexpected(systems.error());
  sim.systems = std::move(*systems);
  if (words.has("--pace")) {
    const auto pace = parse_number<double>("--pace", words.value("--pace"), 0);
    if (!pace) return tl::unexpected(pace.error());
    sim.pace = *pace;
  }
  return sim;
}

/// One of the choices that the command table has.
std::string format_of(const ParsedWords& words) {
  const std::string format = words.value("--format");
  return format.empty() ? "text" : format;
}

Question question_of(const ParsedWords& words) { return words.has("--yes") ? Question::answered_yes : Question::ask; }

/// How much a plan may disturb: all, if nothing is said.
Impact limit_of(const ParsedWords& words) {
  return enum_value<Impact>(words.value("--at-most")).value_or(Impact::data_loss);
}

Parsed parse_plan(const ParsedWords& words, SimArguments sim) {
  return PlanArguments{.spec = words.positional(0),
                       .sim = std::move(sim),
                       .format = format_of(words),
                       .detailed_exit_code = words.has("--detailed-exitcode"),
                       .from = words.value("--from"),
                       .output = words.value("--output"),
                       .at_most = limit_of(words)};
}

Parsed parse_explain(const ParsedWords& words, SimArguments sim) {
  return ExplainArguments{.spec = words.positional(0),
                          .subject = words.positional(1),
                          .sim = std::move(sim),
                          .from = words.value("--from")};
}

Parsed parse_apply(const ParsedWords& words, SimArguments sim) {
  const auto max_rounds = count_of(words, "--max-rounds");
  if (!max_rounds) return tl::unexpected(max_rounds.error());
  const auto parallel = count_of(words, "--parallel");
  if (!parallel) return tl::unexpected(parallel.error());
  return ApplyArguments{.spec = words.positional(0),
                        .sim = std::move(sim),
                        .question = question_of(words),
                        .max_rounds = *max_rounds,
                        .parallel = *parallel,
                        .replace = names_in(words.value("--replace")),
                        .events = words.value("--events"),
                        .report = words.value("--report"),
                        .at_most = limit_of(words)};
}

/// `worker=3`, as many as there are.
Parsed parse_scale(const ParsedWords& words, SimArguments sim) {
  constexpr int most_nodes = 10000;
  ScaleArguments options{.spec = words.positional(0), .sim = std::move(sim), .counts = {}};
  for (auto word = words.positionals.begin() + 1; word != words.positionals.end(); ++word) {
    const std::size_t equals = word->find('=');
    const std::string pool = word->substr(0, equals);
    if (equals == std::string::npos || pool.empty() || pool.front() == '-') {
      return tl::unexpected(fmt::format("{} does not name a pool and its number of nodes: write worker=3, for example",
                                        in_quotes(*word)));
    }
    const auto count = parse_number<int>(pool + "=", word->substr(equals + 1), 0);
    if (!count) return tl::unexpected(count.error());
    if (*count > most_nodes) {
      return tl::unexpected(
          fmt::format("{} is more than the {} nodes that a pool may have", in_quotes(*word), most_nodes));
    }
    if (!options.counts.emplace(pool, *count).second) {
      return tl::unexpected(fmt::format("pool {} is given twice", in_quotes(pool)));
    }
  }
  return options;
}

Parsed parse_status(const ParsedWords& words, SimArguments sim) {
  StatusArguments options{.spec = words.positional(0),
                          .sim = std::move(sim),
                          .format = format_of(words),
                          .has_details = words.has("--details"),
                          .is_renewed = words.has("--watch")};
  if (options.is_renewed && options.format != "text") {
    return tl::unexpected(fmt::format("--watch and --format {} can't be combined", options.format));
  }
  return options;
}

Parsed parse_kubeconfig(const ParsedWords& words, SimArguments sim) {
  if (words.has("--merge") && words.has("--remove"))
    return tl::unexpected<std::string>("--merge and --remove can't be combined");
  const auto what = words.has("--merge")    ? KubeconfigArguments::merge
                    : words.has("--remove") ? KubeconfigArguments::remove
                                            : KubeconfigArguments::show;
  return KubeconfigArguments{.spec = words.positional(0), .sim = std::move(sim), .what = what};
}

Parsed parse_notify(const ParsedWords& words, SimArguments sim) {
  NotifyArguments options{.spec = words.positional(0), .sim = std::move(sim), .kind = words.value("--kind")};
  if (words.has("--add") + words.has("--remove") + words.has("--test") > 1) {
    return tl::unexpected<std::string>("--add, --remove and --test can't be combined");
  }
  if (words.has("--kind") && !words.has("--add")) return tl::unexpected<std::string>("--kind works only with --add");
  options.receiver = words.value("--remove");
  options.what = words.has("--add")      ? NotifyArguments::add
                 : words.has("--remove") ? NotifyArguments::remove
                 : words.has("--test")   ? NotifyArguments::test
                                         : NotifyArguments::list;
  return options;
}

Parsed parse_simulate(const ParsedWords& words, SimArguments sim) {
  const auto runs = count_of(words, "--runs");
  if (!runs) return tl::unexpected(runs.error());
  SimulateArguments options{.spec = words.positional(0), .sim = std::move(sim), .kill = words.has("--kill")};
  options.runs = runs->value_or(options.runs);
  if (words.has("--seed")) {
    const auto seed = parse_number<std::uint64_t>("--seed", words.value("--seed"), 0);
    if (!seed) return tl::unexpected(seed.error());
    options.seed = *seed;
  }
  if (words.has("--faults")) {
    const auto rate = parse_number<double>("--faults", words.value("--faults"), 0);
    if (!rate || *rate > 1) {
      return tl::unexpected(
          fmt::format("--faults {} is not a rate between 0 and 1", in_quotes(words.value("--faults"))));
    }
    options.faults = *rate;
  }
  return options;
}

/// Commands that look at a cluster.
Parsed parse_looking(std::string_view name, const ParsedWords& words) {
  auto sim = parse_sim(words);
  if (!sim) return tl::unexpected(sim.error());
  const std::string spec = words.positional(0);
  if (name == "plan") return parse_plan(words, std::move(*sim));
  if (name == "explain") return parse_explain(words, std::move(*sim));
  if (name == "apply") return parse_apply(words, std::move(*sim));
  if (name == "simulate") return parse_simulate(words, std::move(*sim));
  if (name == "scale") return parse_scale(words, std::move(*sim));
  if (name == "remove") {
    return RemoveArguments{
        .spec = spec, .sim = std::move(*sim), .node = words.positional(1), .question = question_of(words)};
  }
  if (name == "drift") {
    return DriftArguments{.spec = spec,
                          .sim = std::move(*sim),
                          .format = format_of(words),
                          .from = words.value("--from"),
                          .ignores_edits = words.has("--ignore-edits")};
  }
  if (name == "tools") {
    return ToolsArguments{
        .spec = spec, .sim = std::move(*sim), .format = format_of(words), .install = words.has("--install")};
  }
  if (name == "fetch") {
    return FetchArguments{
        .spec = spec, .sim = std::move(*sim), .from = words.value("--from"), .bundle = words.value("--bundle")};
  }
  if (name == "status") return parse_status(words, std::move(*sim));
  if (name == "kubeconfig") return parse_kubeconfig(words, std::move(*sim));
  if (name == "open") return OpenArguments{.spec = spec, .route = words.positional(1), .sim = std::move(*sim)};
  if (name == "notify") return parse_notify(words, std::move(*sim));
  if (name == "adopt") {
    return AdoptArguments{.sim = std::move(*sim),
                          .talosconfig = words.value("--talosconfig"),
                          .question = question_of(words),
                          .undo = words.value("--undo")};
  }
  if (name == "list") return ListArguments{.sim = std::move(*sim), .format = format_of(words)};
  if (name == "observe") {
    return ObserveArguments{.spec = spec, .sim = std::move(*sim), .output = words.value("--output")};
  }
  if (name == "watch") return parse_watch(words, std::move(*sim));
  if (name == "doctor") {
    return DoctorArguments{
        .spec = spec, .sim = std::move(*sim), .format = format_of(words), .report = words.value("--report")};
  }
  if (name == "stop") {
    return StopArguments{
        .spec = spec, .sim = std::move(*sim), .question = question_of(words), .events = words.value("--events")};
  }
  if (name == "start") {
    return StartArguments{
        .spec = spec, .sim = std::move(*sim), .question = question_of(words), .events = words.value("--events")};
  }
  return DestroyArguments{
      .spec = spec, .sim = std::move(*sim), .question = question_of(words), .events = words.value("--events")};
}

}  // namespace

std::vector<std::string> names_in(std::string_view list) {
  std::vector<std::string> names;
  while (!list.empty()) {
    const std::size_t comma = std::min(list.find(','), list.size());
    if (comma > 0) names.emplace_back(list.substr(0, comma));
    list.remove_prefix(std::min(comma + 1, list.size()));
  }
  return names;
}

tl::expected<Arguments, std::string> arguments_of(const CommandInfo& command, const ParsedWords& words) {
  if (words.wants_help) return HelpArguments{std::string(command.name)};
  if (command.name == "init") return InitArguments{.name = words.positional(0), .example = words.value("--example")};
  if (command.name == "validate") return ValidateArguments{words.positionals};
  if (command.name == "schema") return SchemaArguments{words.positional(0)};
  if (command.name == "completion") return CompletionArguments{words.positional(0)};
  if (command.name == "world") {
    return WorldArguments{.file = words.positional(0),
                          .verb = {words.positionals.begin() + 1, words.positionals.end()}};
  }
  return parse_looking(command.name, words);
}

}  // namespace tbx
