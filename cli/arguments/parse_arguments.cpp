// Turns the words of a command line into its arguments; declared in arguments.h.
#include <algorithm>
#include <initializer_list>

#include <fmt/format.h>

#include "cli/arguments/arguments_of.h"
#include "cli/arguments/other_words.h"
#include "specs/did_you_mean.h"
#include "specs/load/load.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

std::string unknown_command(const std::string& word) {
  if (word.size() > 1 && word.front() == '-') {
    return fmt::format("option {} has to come after the command", in_quotes(word));
  }
  if (const std::string_view advice = advice_for_command(word); !advice.empty()) {
    return fmt::format("unknown command {}: {}", in_quotes(word), advice);
  }
  std::vector<std::string> known{"help"};
  for (const CommandInfo& command : all_commands()) known.emplace_back(command.name);
  return fmt::format("unknown command {}{}", in_quotes(word), did_you_mean(word, known));
}

}  // namespace

std::string world_of_variable() { return read_environment("TBX_SIM").value_or(""); }

tl::expected<Arguments, UsageError> parse_arguments(const std::vector<std::string>& words) {
  if (words.empty()) return tl::unexpected(UsageError{"a command is missing", ""});
  const std::string& first = words.front();
  const auto is_any_of = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::find(names, first) != names.end();
  };
  if (is_any_of({"--version", "-V", "version", "-v", "-version"})) return VersionArguments{};
  if (is_any_of({"--help", "-h", "-help", "-?", "/?"})) return HelpArguments{};
  if (first == "help") {
    if (words.size() == 1) return HelpArguments{};
    if (find_command(words[1]) != nullptr) return HelpArguments{words[1]};
    return tl::unexpected(UsageError{unknown_command(words[1]), ""});
  }
  const CommandInfo* command = find_command(first);
  if (command == nullptr) return tl::unexpected(UsageError{unknown_command(first), ""});
  const auto parsed = parse_words(*command, {words.begin() + 1, words.end()});
  if (!parsed) return tl::unexpected(UsageError{parsed.error(), first});
  auto options = arguments_of(*command, *parsed);
  if (!options) return tl::unexpected(UsageError{options.error(), first});
  return std::move(*options);
}

}  // namespace tbx
