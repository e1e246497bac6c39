// Turns the words after a command into that command's arguments.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "cli/arguments/arguments.h"
#include "cli/arguments/command_table.h"
#include "cli/arguments/parse_words.h"

namespace tbx {

/// Parses the command's words. An error says in one sentence what is wrong with them.
tl::expected<Arguments, std::string> arguments_of(const CommandInfo& command, const ParsedWords& words);

/// Splits a list such as `lab-worker-01,lab-worker-02` into its names.
std::vector<std::string> names_in(std::string_view list);

}  // namespace tbx
