// Shows the progress of a download on stderr, and stops the download at Ctrl-C.
#pragma once

#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <stop_token>
#include <thread>

#include "cli/terminal/interrupt.h"
#include "cli/terminal/terminal.h"

namespace tbx {

class DownloadProgress {
 public:
  /// Shows the growing size of `file` as the progress.
  DownloadProgress(const Streams& streams, std::filesystem::path file);
  /// Erases the progress line on a terminal.
  ~DownloadProgress();
  DownloadProgress(const DownloadProgress&) = delete;
  DownloadProgress& operator=(const DownloadProgress&) = delete;

  /// Shows the size of another file from now on.
  void turn_to(std::filesystem::path file);

  /// The token requests a stop when the user presses Ctrl-C.
  std::stop_token stop() const { return counting_.stop(); }

 private:
  void tick(const std::stop_token& end);

  const Streams& streams_;
  std::filesystem::path file_;  ///< guarded by mutex_
  const CountInterrupts counting_;
  std::mutex mutex_;
  std::condition_variable_any wake_;
  std::jthread ticker_;
};

}  // namespace tbx
