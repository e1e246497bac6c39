#include "engine/watch/metrics.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "specs/base/described.h"
#include "specs/versions/version.h"

namespace tbx {

namespace {

struct Label {
  std::string_view name;
  std::string_view value;  ///< must not contain quotes, backslashes or line breaks
};

/// Writes metrics in Prometheus' text format, and labels each sample with the cluster's name.
class Metrics {
 public:
  explicit Metrics(std::string_view cluster) : cluster_(cluster) {}

  /// Starts a metric, to which sample() then adds samples. `type` is "gauge" or "counter".
  void begin(std::string_view name, std::string_view type, std::string_view help) {
    name_ = name;
    text_ += fmt::format("# HELP {0} {1}\n# TYPE {0} {2}\n", name, help, type);
  }
  template <class Number>
  void sample(Number value, std::initializer_list<Label> labels = {}) {
    text_ += fmt::format("{}{{cluster=\"{}\"", name_, cluster_);
    for (const Label& label : labels) text_ += fmt::format(",{}=\"{}\"", label.name, label.value);
    text_ += fmt::format("}} {}\n", value);
  }
  /// Writes a gauge that has a single sample.
  template <class Number>
  void gauge(std::string_view name, std::string_view help, Number value) {
    begin(name, "gauge", help);
    sample(value);
  }
  const std::string& text() const { return text_; }

 private:
  std::string_view cluster_;
  std::string_view name_;
  std::string text_;
};

void add_look(Metrics& metrics, const Overview& overview, const WatchFigures& figures) {
  metrics.begin("tbx_build_info", "gauge", "The version of tbx that watches the cluster.");
  metrics.sample(1, {{"version", version()}});
  metrics.gauge("tbx_look_timestamp_seconds", "When tbx watch last checked the cluster.", figures.look_time);
  metrics.gauge("tbx_look_duration_seconds", "How long the last check took.", figures.look_duration_seconds);
  if (figures.fetch_time > 0) {
    metrics.gauge("tbx_git_fetch_timestamp_seconds", "When the branch was last fetched.", figures.fetch_time);
  }
  metrics.begin("tbx_system_observable", "gauge",
                "1 if the system (Hyper-V, Talos, Kubernetes, …) answered in the last check, 0 if not.");
  for (const SystemOverview& system : overview.systems) {
    metrics.sample(system.is_observable ? 1 : 0, {{"system", enum_name(system.system)}});
  }
}

void add_things(Metrics& metrics, const Overview& overview) {
  metrics.begin("tbx_cluster_state", "gauge", "1 for the state that the cluster is in, 0 for the others.");
  for (const Life life : {Life::absent, Life::running, Life::asleep, Life::unknown}) {
    metrics.sample(overview.life == life ? 1 : 0, {{"state", enum_name(life)}});
  }
  metrics.begin("tbx_things", "gauge", "Nodes, addons and routes of the cluster file, by state.");
  constexpr std::array states{std::pair{Readiness::ready, "ready"}, std::pair{Readiness::not_ready, "not_ready"},
                              std::pair{Readiness::unknown, "unknown"}};
  for (const ThingKind kind : {ThingKind::node, ThingKind::addon, ThingKind::route}) {
    for (const auto& [state, name] : states) {
      const auto count = std::ranges::count_if(overview.things, [&, wanted = state](const ThingOverview& thing) {
        return thing.is_wanted && thing.kind == kind && thing.state == wanted;
      });
      metrics.sample(count, {{"kind", enum_name(kind)}, {"state", name}});
    }
  }
  if (overview.etcd.members > 0) {
    metrics.gauge("tbx_etcd_failures_tolerated", "How many more etcd members can fail before etcd loses its quorum.",
                  overview.etcd.failures_tolerated);
  }
}

void add_differences(Metrics& metrics, const Plan& pending, const WatchFigures& figures) {
  metrics.begin(
      "tbx_drifted_things", "gauge",
      "How many things have changed since the last apply, not counting what the cluster file tells tbx to accept.");
  metrics.sample(figures.drifted_nodes, {{"kind", "node"}});
  metrics.sample(figures.drifted_addons, {{"kind", "addon"}});
  metrics.sample(figures.drifted_routes, {{"kind", "route"}});
  metrics.sample(figures.drifted_others, {{"kind", "cluster"}});
  metrics.gauge("tbx_accepted_fields", "Differences that the cluster file tells tbx to accept.",
                pending.accepted.size());
  metrics.gauge("tbx_drift_start_timestamp_seconds",
                "Unix time at which the oldest drift that still exists was first seen; 0 if there is none.",
                figures.drift_start);
  metrics.begin("tbx_pending_actions", "gauge", "Number of steps that the next apply would run, by impact.");
  for (const Impact impact : {Impact::none, Impact::in_place, Impact::restart, Impact::disruptive, Impact::data_loss}) {
    metrics.sample(std::ranges::count(pending.actions, impact, &Action::impact), {{"impact", enum_name(impact)}});
  }
  metrics.gauge("tbx_pending_start_timestamp_seconds",
                "When the step that has waited longest began to wait; 0 if no step waits.", figures.pending_start);
}

void add_counters(Metrics& metrics, const WatchFigures& figures) {
  metrics.begin("tbx_applies_total", "counter", "How many times tbx watch has run an apply, by result.");
  metrics.sample(figures.applies_done, {{"result", "done"}});
  metrics.sample(figures.applies_failed, {{"result", "failed"}});
  metrics.sample(figures.applies_refused, {{"result", "refused"}});
  metrics.begin("tbx_notifications_total", "counter", "Attempts to deliver a message, by how they ended.");
  metrics.sample(figures.messages_delivered, {{"result", "delivered"}});
  metrics.sample(figures.messages_failed, {{"result", "failed"}});
  if (figures.credentials_end.empty()) return;
  metrics.begin("tbx_credentials_expiry_timestamp_seconds", "gauge", "When a client certificate expires.");
  for (const auto& [file, end] : figures.credentials_end) metrics.sample(end, {{"file", file}});
}

}  // namespace

Plan pending_changes(const ComparedPlan& compared) {
  const Drift& drift = compared.drift;
  if (!drift.refused_edits.empty() || std::ranges::any_of(drift.fields, &DriftedField::is_edited)) return compared.plan;
  Plan none;
  none.accepted = compared.plan.accepted;
  return none;
}

std::string metrics_text(const Overview& overview, const Plan& pending, const WatchFigures& figures) {
  Metrics metrics(overview.cluster);
  add_look(metrics, overview, figures);
  add_things(metrics, overview);
  add_differences(metrics, pending, figures);
  add_counters(metrics, figures);
  return metrics.text();
}

}  // namespace tbx
