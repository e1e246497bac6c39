// Hands a command from WSL over to tbx.exe, because only a Windows program can reach Hyper-V.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/terminal/terminal.h"

namespace tbx {

/// If this is WSL and the command is about a real host, runs tbx.exe with the same words in the same folder, and
/// returns its exit code. Signals are forwarded to tbx.exe. Returns nothing if this program has to run the command
/// itself. When `tbx kubeconfig` edits a file, it runs in tbx.exe and then here, since WSL has a kubeconfig of its own.
std::optional<int> run_by_windows(const std::vector<std::string>& words, const Streams& streams);

}  // namespace tbx
