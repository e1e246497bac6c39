// The only file that includes CLI11. CLI11 splits the words; the messages are tbx's own.
#include "cli/arguments/parse_words.h"

#include <fmt/format.h>

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>

#include "cli/arguments/other_words.h"
#include "specs/did_you_mean.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

using Failure = std::optional<std::string>;

bool is_option(const std::string& word) { return word.size() > 1 && word.front() == '-'; }

std::string names_of(const OptionInfo& option) {
  return option.short_name.empty() ? std::string(option.name) : fmt::format("{},{}", option.short_name, option.name);
}

const OptionInfo* find_option(const CommandInfo& command, std::string_view name) {
  const auto found = std::find_if(command.options.begin(), command.options.end(), [&](const OptionInfo& option) {
    return option.name == name || (!option.short_name.empty() && option.short_name == name);
  });
  return found == command.options.end() ? nullptr : &*found;
}

/// "--sim: 1 required FILE missing" -> what we say about it.
std::string missing_value(const CommandInfo& command, std::string_view what) {
  const std::string_view name = what.substr(0, what.find(':'));
  const OptionInfo* option = find_option(command, name);
  if (option == nullptr) return std::string(what);
  if (option->value.empty()) return fmt::format("{} takes no value", option->name);
  return fmt::format("{} needs a value: {} {}", option->name, option->name, option->value);
}

std::string unknown_option(const CommandInfo& command, std::string_view word) {
  const std::string name(word.substr(0, word.find('=')));
  std::vector<std::string> known{"--help"};
  for (const OptionInfo& option : command.options) known.emplace_back(option.name);
  const std::string_view advice = advice_for_option(command, name);
  return fmt::format("unknown option {}{}", in_quotes(name),
                     advice.empty() ? did_you_mean(name, known) : fmt::format(": {}", advice));
}

Failure judge_choice(std::string_view name, const std::vector<std::string_view>& choices, const std::string& value) {
  if (choices.empty() || std::find(choices.begin(), choices.end(), value) != choices.end()) return {};
  const std::vector<std::string> known(choices.begin(), choices.end());
  const std::string guess = did_you_mean(value, known);
  if (!guess.empty()) return fmt::format("{} {} is unknown{}", name, in_quotes(value), guess);
  return fmt::format("{} {} is unknown; use one of {}", name, in_quotes(value), fmt::join(known, ", "));
}

Failure judge_positionals(const CommandInfo& command, const ParsedWords& parsed) {
  for (std::size_t index = 0; index < command.positionals.size(); ++index) {
    const PositionalInfo& positional = command.positionals[index];
    if (index < parsed.positionals.size()) {
      if (auto problem = judge_choice(positional.name, positional.choices, parsed.positionals[index])) {
        return problem;
      }
    } else if (positional.is_required) {
      return fmt::format("{} is missing: {}", positional.name, positional.help);
    }
  }
  return {};
}

/// Moves what was read into `parsed`.
Failure collect_options(const CommandInfo& command, const CLI::App& app, ParsedWords& parsed) {
  for (const OptionInfo& info : command.options) {
    const CLI::Option* option = app.get_option(std::string(info.name));
    if (option->count() == 0) continue;
    if (info.value.empty()) {
      parsed.options[std::string(info.name)] = "";
      continue;
    }
    if (option->count() > 1) return fmt::format("{} is given more than once", info.name);
    const std::string value = option->as<std::vector<std::string>>().front();
    // CLI11 takes the next option for a value where none is given.
    if (value.empty() || value.starts_with("--"))
      return fmt::format("{} needs a value: {} {}", info.name, info.name, info.value);
    if (auto problem = judge_choice(info.name, info.choices, value)) return problem;
    parsed.options[std::string(info.name)] = value;
  }
  return {};
}

bool takes_rest(const CommandInfo& command) {
  return !command.positionals.empty() && command.positionals.back().takes_rest;
}

void declare(const CommandInfo& command, CLI::App& app) {
  app.set_help_flag();
  app.allow_extras();
  app.add_flag("-h,--help");
  for (const OptionInfo& option : command.options) {
    if (option.value.empty()) {
      app.add_flag(names_of(option));
    } else {
      app.add_option(names_of(option))->type_size(1)->expected(1)->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    }
  }
}

Failure judge_switches(const CommandInfo& command, const std::vector<std::string>& words) {
  for (const std::string& word : words) {
    if (auto problem = misread_option(command, word); !problem.empty()) return problem;
  }
  for (const OptionInfo& option : command.options) {
    const std::string with_value = fmt::format("{}=", option.name);
    const auto starts = [&](const std::string& word) { return word.starts_with(with_value); };
    if (option.value.empty() && std::any_of(words.begin(), words.end(), starts)) {
      return fmt::format("{} takes no value", option.name);
    }
  }
  return {};
}

Failure read_words(const CommandInfo& command, const std::vector<std::string>& words, CLI::App& app) {
  std::vector<std::string> reversed(words.rbegin(), words.rend());
  try {
    app.parse(std::move(reversed));
  } catch (const CLI::ArgumentMismatch& error) {
    return missing_value(command, error.what());
  } catch (const CLI::ParseError& error) {
    return std::string(error.what());
  }
  return {};
}

/// Cuts off the words that are never options, whatever they look like: all after `--`, and what follows the first
/// positional of a command that takes the rest.
std::vector<std::string> cut_rest(const CommandInfo& command, std::vector<std::string>& words) {
  auto end = std::find(words.begin(), words.end(), "--");
  auto rest = end == words.end() ? end : end + 1;
  if (takes_rest(command)) {
    const auto first = std::find_if(words.begin(), end, [](const std::string& word) { return !is_option(word); });
    if (first != end) end = rest = first + 1;
  }
  std::vector<std::string> taken(rest, words.end());
  words.erase(end, words.end());
  return taken;
}

bool is_name_of_spec(const std::string& word) {
  return word.ends_with(".yaml") || word.ends_with(".yml") || word.ends_with(".json");
}

/// Whether the cluster's file is left out: `tbx remove lab-worker-02`, `tbx scale worker=3`.
bool leaves_out_spec(const CommandInfo& command, const std::vector<std::string>& words) {
  const std::vector<PositionalInfo>& all = command.positionals;
  if (all.size() < 2 || !all.front().is_of_folder || words.empty() || is_name_of_spec(words.front())) return false;
  return all.back().is_repeated ? words.front().find('=') != std::string::npos : words.size() < all.size();
}

/// Sorts the words that are neither options nor values of options: positionals first, and any more are an error.
Failure sort_extras(const CommandInfo& command, std::vector<std::string> extras, const std::vector<std::string>& rest,
                    ParsedWords& parsed) {
  const auto option = std::find_if(extras.begin(), extras.end(), is_option);
  if (option != extras.end()) return unknown_option(command, *option);
  extras.insert(extras.end(), rest.begin(), rest.end());
  const bool may_lack_spec = !command.positionals.empty() && command.positionals.front().is_of_folder;
  if (may_lack_spec && std::ranges::find(extras, "") != extras.end()) {
    return "an argument is empty: check whether it comes from a shell variable that is not set";
  }
  if (leaves_out_spec(command, extras)) extras.insert(extras.begin(), "");
  const bool is_repeated = !command.positionals.empty() && command.positionals.back().is_repeated;
  if (!takes_rest(command) && !is_repeated && extras.size() > command.positionals.size()) {
    return fmt::format("{} is an unexpected extra argument", in_quotes(extras[command.positionals.size()]));
  }
  parsed.positionals = std::move(extras);
  return judge_positionals(command, parsed);
}

}  // namespace

std::string ParsedWords::value(std::string_view option) const {
  const auto found = options.find(option);
  return found == options.end() ? std::string() : found->second;
}

std::string ParsedWords::positional(std::size_t index) const {
  return index < positionals.size() ? positionals[index] : std::string();
}

tl::expected<ParsedWords, std::string> parse_words(const CommandInfo& command, const std::vector<std::string>& words) {
  ParsedWords parsed;
  const auto is_help = [](const std::string& word) { return word == "--help" || word == "-h"; };
  parsed.wants_help = std::any_of(words.begin(), words.end(), is_help);
  if (parsed.wants_help) return parsed;

  std::vector<std::string> own = words;
  const std::vector<std::string> rest = cut_rest(command, own);
  CLI::App app;
  declare(command, app);
  if (auto problem = judge_switches(command, own)) return tl::unexpected(*problem);
  if (auto problem = read_words(command, own, app)) return tl::unexpected(*problem);
  if (auto problem = collect_options(command, app, parsed)) return tl::unexpected(*problem);
  if (auto problem = sort_extras(command, app.remaining(), rest, parsed)) return tl::unexpected(*problem);
  return parsed;
}

}  // namespace tbx
