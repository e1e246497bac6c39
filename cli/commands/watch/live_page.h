// The page that `tbx watch` serves: the current run, whoever started it, or else the cluster as of the last check.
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

  /// The cluster's page, from a look that has just ended.
  void show(std::string page);

  /// Returns the HTML. Only one thread may call it, which may differ from the caller of show(). A finished run stays on
  /// the page until the next check.
  std::string page();

 private:
  using Clock = std::chrono::steady_clock;

  const WatchArguments& arguments_;
  std::filesystem::path folder_;  ///< the cluster's folder; empty while the cluster's name is not known
  std::mutex mutex_;              ///< guards what follows
  std::string shown_;             ///< empty before the first look has ended
  Clock::time_point shown_at_;
};

}  // namespace tbx
