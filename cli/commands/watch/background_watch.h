// `tbx watch --install`: the computer starts the watch by itself, as a scheduled task of Windows or a unit of systemd.
#pragma once

#include <string>
#include <vector>

#include "cli/arguments/watch_arguments.h"
#include "cli/terminal/terminal.h"
#include "engine/run/exit_code.h"

namespace tbx {

/// Returns the arguments for `tbx` that start the same watch from any working folder.
std::vector<std::string> watch_words(const WatchArguments& arguments);

/// Installs the watch, in place of an earlier one for this cluster. Prints the task or unit that it wrote.
ExitCode install_watch(const WatchArguments& arguments, const Streams& streams);

/// Removes the task or unit, and ends the running watch.
ExitCode uninstall_watch(const WatchArguments& arguments, const Streams& streams);

}  // namespace tbx
