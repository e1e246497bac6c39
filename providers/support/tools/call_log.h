// What tbx asked of programs and servers: a line each in a file, which people attach to a bug report. One log for the
// process, since the user names one for a run, and a call may come from any thread. Whoever opens a cluster begins the
// log anew, so that of two clusters one after the other each has its own calls.
#pragma once

#include <chrono>
#include <filesystem>
#include <string_view>

#include "specs/base/error.h"

namespace tbx {

/// From now on every call is written there, whichever thread makes it; an empty path ends that. Of calls.log, 5 MiB
/// are kept as calls.1.log beside it, and two of those before them. Error: the file can't be written.
Status log_calls_to(const std::filesystem::path& file);

/// Writes one line that is not about a call, with its secrets taken out. Does nothing where no log is wanted.
void log_line(std::string_view text);

/// One call, from when this is made to when it is told how it went. Does nothing where no log is wanted.
class LoggedCall {
 public:
  /// `what`: "talosctl -n 10.77.0.11 get machinestatus". Secrets in it are taken out.
  void ended(std::string_view what, std::string_view outcome) const;

 private:
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

}  // namespace tbx
