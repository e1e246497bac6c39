// What stands at the address of `tbx watch`, whenever somebody asks: the run that goes on just now, whoever began it,
// else the cluster as of the last look.
#pragma once

#include <chrono>
#include <filesystem>
#include <mutex>
#include <string>

#include "cli/arguments/watch_arguments.h"

namespace tbx {

class LivePage {
 public:
  /// `arguments` outlive it.
  explicit LivePage(const WatchArguments& arguments) : arguments_(arguments) {}

  /// The cluster's page, from a look that has just ended.
  void show(std::string page);

  /// HTML. For one thread, which need not be that of show(). A run that has ended stands there until the next look.
  std::string page();

 private:
  using Clock = std::chrono::steady_clock;

  const WatchArguments& arguments_;
  std::filesystem::path folder_;  ///< of the cluster's files; empty: its name is not known yet
  std::mutex mutex_;              ///< guards what follows
  std::string shown_;             ///< empty before the first look has ended
  Clock::time_point shown_at_;
};

}  // namespace tbx
