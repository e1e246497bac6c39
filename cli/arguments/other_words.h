// Recognizes commands and options that people know from other tools, and says what to type in tbx instead.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/arguments/command_table.h"

namespace tbx {

/// Says what to run instead of `tbx WORD`. Empty if the word is no known command of another tool.
std::string_view advice_for_command(std::string_view word);

/// Says what to type instead of an unknown option. `name` is the option as typed, without its value: "--auto-approve"
/// or "-auto-approve".
std::string_view advice_for_option(const CommandInfo& command, std::string_view name);

/// Says what to type instead of `-out=p.json`, which would be read as `-o ut=p.json`. Empty if `word` has no such
/// mistake.
std::string misread_option(const CommandInfo& command, std::string_view word);

/// Returns a warning if `--output` gets a format, as in kubectl's `-o json`, because tbx then writes a file of that
/// name. Empty for other values.
std::string misread_file(const CommandInfo& command, std::string_view value);

struct OtherWords {
  std::string_view words;  ///< the words, separated by spaces
  std::string_view advice;
  std::string_view needs = {};  ///< if set, the advice applies only to commands that have this option
};
/// Words that get the same advice share a row. The first matching row wins.
const std::vector<OtherWords>& other_commands();
const std::vector<OtherWords>& other_options();

}  // namespace tbx
