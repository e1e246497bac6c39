// Help pages, made from the table of commands.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/arguments/command_table.h"
#include "specs/base/two_columns.h"

namespace tbx {

inline constexpr int usual_page_width = 80;

/// The list of commands.
std::string overview_page(int width = usual_page_width);

/// The first clause of a command's purpose.
std::string_view summary_of(const CommandInfo& command);

/// One command: purpose, usage, options, `verbs` where it has some, examples, exit codes.
std::string help_page(const CommandInfo& command, const std::vector<TextRow>& verbs = {}, int width = usual_page_width);

}  // namespace tbx
