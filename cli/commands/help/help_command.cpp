// tbx --help, tbx help, tbx --version.
#include <fmt/format.h>

#include <algorithm>
#include <ostream>

#include "cli/arguments/help.h"
#include "cli/commands/commands.h"
#include "providers/sim/verbs/world_verbs.h"
#include "specs/versions/version.h"

namespace tbx {

ExitCode run_command(const HelpArguments& arguments, Streams& streams) {
  constexpr int widest = 100;  // longer lines are hard to read
  const int width = streams.out_terminal.is_terminal ? std::min(width_of(streams), widest) : usual_page_width;
  const CommandInfo* command = find_command(arguments.command);
  if (command == nullptr) {
    streams.out << overview_page(width);
  } else {
    streams.out << help_page(*command, command->name == "world" ? sim::world_verb_rows() : std::vector<TextRow>(),
                             width);
  }
  return ExitCode::done;
}

ExitCode run_command(const VersionArguments&, Streams& streams) {
  streams.out << fmt::format("tbx {}\n", version());
  return ExitCode::done;
}

}  // namespace tbx
