// The page that `tbx watch` serves. It shows the current run, whoever started it, or else the result of the last check.
#pragma once

#include <chrono>
#include <filesystem>
#include <mutex>
#include <string>

#include "cli/arguments/watch_arguments.h"

namespace tbx {

class LivePage {
 public:
  /// `arguments` must outlive the page.
  explicit LivePage(const WatchArguments& arguments) : arguments_(arguments) {}

  /// Stores the cluster's page from the check that has just ended.
  void show(std::string page);

  /// Returns the HTML. Only one thread may call page(), but another thread may call show(). A finished run stays on the
  /// page until the next check.
  std::string page();

 private:
  using Clock = std::chrono::steady_clock;

  const WatchArguments& arguments_;
  std::filesystem::path folder_;  ///< the cluster's folder; empty while the cluster's name is not known
  std::mutex mutex_;              ///< guards the members below
  std::string shown_;             ///< the last check's page; empty until the first check has ended
  Clock::time_point shown_at_;
};

}  // namespace tbx
