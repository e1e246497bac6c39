#include "cli/commands/watch/metrics_sender.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/wiring/needed_tools.h"
#include "engine/watch/remote_write.h"
#include "specs/addons/catalogue.h"
#include "specs/addons/merge_values.h"

namespace tbx {
namespace {

constexpr std::string_view switch_of_receiver = "prometheus.prometheusSpec.enableRemoteWriteReceiver";

std::int64_t milliseconds_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

}  // namespace

Result<ServicePath> receiver_of_metrics(const ClusterSpec& spec) {
  const auto owner = find_dashboard("prometheus");
  const auto addon =
      owner ? std::ranges::find(spec.addons, owner->entry->addon.name, &AddonSpec::name) : spec.addons.end();
  if (addon == spec.addons.end()) {
    return failure(ErrorKind::rejected, "the cluster has no Prometheus: add the addon monitoring to its file");
  }
  const nlohmann::json values = nlohmann::json::parse(addon->values);
  if (value_at(values, std::string(switch_of_receiver)) != true) {
    return failure(ErrorKind::rejected, fmt::format("the cluster's Prometheus does not accept remote writes: set {} to "
                                                    "true in the values of the addon {}, and apply the file",
                                                    switch_of_receiver, addon->name));
  }
  return ServicePath{.namespace_name = addon->namespace_name,
                     .service = fill_in_names(owner->dashboard->service, owner->entry->names, addon->name, values),
                     .port = owner->dashboard->port,
                     .path = "/api/v1/write"};
}

MetricsSender::MetricsSender() : worker_([this](const std::stop_token& stop) { work(stop); }) {}

void MetricsSender::show(const ClusterSpec& spec, const std::filesystem::path& folder, std::string metrics) {
  const Result<ServicePath> to = receiver_of_metrics(spec);
  if (!to) note(tl::unexpected(to.error()));
  {
    const std::lock_guard lock(mutex_);
    letter_.reset();
    if (to) letter_ = Letter{*to, folder, std::move(metrics), fitting_releases(spec)};
    is_new_ = true;
  }
  wake_.notify_one();
}

std::string MetricsSender::take_trouble() {
  const std::lock_guard lock(mutex_);
  return std::exchange(trouble_, {});
}

void MetricsSender::note(const Status& sent) {
  const std::lock_guard lock(mutex_);
  if (!sent && !has_failed_) trouble_ = sent.error().message;
  if (sent) trouble_.clear();
  has_failed_ = !sent;
}

void MetricsSender::work(const std::stop_token& stop) {
  constexpr std::chrono::minutes pause{1};
  while (!stop.stop_requested()) {
    std::optional<Letter> letter;
    {
      std::unique_lock lock(mutex_);
      wake_.wait_for(lock, stop, pause, [this] { return is_new_; });
      is_new_ = false;
      letter = letter_;
    }
    if (!letter || stop.stop_requested()) continue;
    LocalTools tools(letter->fitting);
    const Status sent = post_to_service(tools, letter->folder, letter->to,
                                        remote_write_body(letter->metrics, milliseconds_now()), stop);
    if (!stop.stop_requested()) note(sent);
  }
}

}  // namespace tbx
