// Pushes the metrics of `tbx watch` to the cluster's Prometheus. Prometheus can't scrape them, because pods can't reach
// this computer's local addresses.
#pragma once

#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "providers/support/kubectl/post_to_service.h"
#include "providers/support/tools/local_tools.h"
#include "specs/base/error.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Returns the remote write endpoint of the cluster's Prometheus. An error says what the cluster file must add.
Result<ServicePath> receiver_of_metrics(const ClusterSpec& spec);

/// Sends the metrics every minute, even between checks, because Prometheus treats a value as stale after five minutes.
class MetricsSender {
 public:
  MetricsSender();

  /// Sets the metrics to send from now on, in the format of metrics_text(). `folder`: the cluster's folder.
  void show(const ClusterSpec& spec, const std::filesystem::path& folder, std::string metrics);
  /// Returns why the metrics do not arrive, once for each outage. Empty otherwise.
  std::string take_trouble();

 private:
  struct Letter {
    ServicePath to;
    std::filesystem::path folder;
    std::string metrics;
    FittingReleases fitting = {};  ///< the releases of kubectl that fit the cluster
  };

  void work(const std::stop_token& stop);
  void note(const Status& sent);

  std::mutex mutex_;  ///< guards the members below
  std::condition_variable_any wake_;
  std::optional<Letter> letter_;
  bool is_new_ = false;
  std::string trouble_;      ///< the error that take_trouble() has not returned yet
  bool has_failed_ = false;  ///< the last attempt to send failed
  std::jthread worker_;
};

}  // namespace tbx
