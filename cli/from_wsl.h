// `tbx` in WSL: only Windows can ask Hyper-V, so tbx.exe does the work there.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/terminal/terminal.h"

namespace tbx {

/// If this is WSL and the command is about a real host, runs tbx.exe with the same words in the same folder, and
/// returns its exit code. Signals are forwarded to tbx.exe. Returns nothing if this program has to run the command
/// itself. That includes `tbx kubeconfig` after tbx.exe has run, since WSL has a kubeconfig of its own.
std::optional<int> run_by_windows(const std::vector<std::string>& words, const Streams& streams);

}  // namespace tbx
