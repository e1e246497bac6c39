// What Prometheus reads of a cluster.
#include "engine/watch/metrics.h"

#include <gtest/gtest.h>

#include <sstream>

#include "tests/support/places.h"
#include "tests/support/texts/matches.h"
#include "tests/support/texts/text_of.h"

namespace tbx {
namespace {

ThingOverview thing(ThingKind kind, Readiness state, bool is_wanted = true) {
  ThingOverview made;
  made.kind = kind;
  made.state = state;
  made.is_wanted = is_wanted;
  return made;
}

Action action(Impact impact) {
  Action made;
  made.impact = impact;
  return made;
}

Overview overview_named(const std::string& cluster) {
  Overview overview;
  overview.cluster = cluster;
  return overview;
}

Overview two_nodes() {
  Overview overview = overview_named("ha");
  overview.life = Life::running;
  overview.etcd = {.members = 3, .healthy = 3, .failures_tolerated = 1, .text = ""};
  overview.systems = {{System::hyperv, true, ""}, {System::helm, false, "no answer"}};
  overview.things = {thing(ThingKind::node, Readiness::ready), thing(ThingKind::node, Readiness::not_ready),
                     thing(ThingKind::node, Readiness::ready, false), thing(ThingKind::route, Readiness::unknown)};
  return overview;
}

/// The samples of a metrics text, without its comments.
std::string samples(const std::string& text) {
  std::istringstream lines(text);
  std::string kept;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with('#')) kept += line + "\n";
  }
  return kept.substr(kept.find('\n') + 1);  // drop the sample of tbx's version
}

TEST(Metrics, MetricsCountNodesAddonsAndRoutesWithoutNamingThem) {
  Plan pending;
  pending.actions = {action(Impact::restart), action(Impact::restart), action(Impact::data_loss)};
  pending.accepted = {{"traefik", {"Deployment traefik/traefik spec.replicas", 3, 1}, "its autoscaler", ""}};
  const WatchFigures figures{.look_time = 1798061640,
                             .look_duration_seconds = 0.9,
                             .fetch_time = 1798061580,
                             .drifted_nodes = 1,
                             .drifted_others = 1,
                             .drift_start = 1797979200,
                             .pending_start = 1798060560,
                             .applies_done = 4,
                             .messages_delivered = 9,
                             .messages_failed = 1,
                             .credentials_end = {{"kubeconfig", 1829597640}}};
  EXPECT_EQ(samples(metrics_text(two_nodes(), pending, figures)), R"(tbx_look_timestamp_seconds{cluster="ha"} 1798061640
tbx_look_duration_seconds{cluster="ha"} 0.9
tbx_git_fetch_timestamp_seconds{cluster="ha"} 1798061580
tbx_system_observable{cluster="ha",system="hyperv"} 1
tbx_system_observable{cluster="ha",system="helm"} 0
tbx_cluster_state{cluster="ha",state="absent"} 0
tbx_cluster_state{cluster="ha",state="running"} 1
tbx_cluster_state{cluster="ha",state="asleep"} 0
tbx_cluster_state{cluster="ha",state="unknown"} 0
tbx_things{cluster="ha",kind="node",state="ready"} 1
tbx_things{cluster="ha",kind="node",state="not_ready"} 1
tbx_things{cluster="ha",kind="node",state="unknown"} 0
tbx_things{cluster="ha",kind="addon",state="ready"} 0
tbx_things{cluster="ha",kind="addon",state="not_ready"} 0
tbx_things{cluster="ha",kind="addon",state="unknown"} 0
tbx_things{cluster="ha",kind="route",state="ready"} 0
tbx_things{cluster="ha",kind="route",state="not_ready"} 0
tbx_things{cluster="ha",kind="route",state="unknown"} 1
tbx_etcd_failures_tolerated{cluster="ha"} 1
tbx_drifted_things{cluster="ha",kind="node"} 1
tbx_drifted_things{cluster="ha",kind="addon"} 0
tbx_drifted_things{cluster="ha",kind="route"} 0
tbx_drifted_things{cluster="ha",kind="cluster"} 1
tbx_accepted_fields{cluster="ha"} 1
tbx_drift_start_timestamp_seconds{cluster="ha"} 1797979200
tbx_pending_actions{cluster="ha",impact="none"} 0
tbx_pending_actions{cluster="ha",impact="in-place"} 0
tbx_pending_actions{cluster="ha",impact="restart"} 2
tbx_pending_actions{cluster="ha",impact="disruptive"} 0
tbx_pending_actions{cluster="ha",impact="data-loss"} 1
tbx_pending_start_timestamp_seconds{cluster="ha"} 1798060560
tbx_applies_total{cluster="ha",result="done"} 4
tbx_applies_total{cluster="ha",result="failed"} 0
tbx_applies_total{cluster="ha",result="refused"} 0
tbx_notifications_total{cluster="ha",result="delivered"} 9
tbx_notifications_total{cluster="ha",result="failed"} 1
tbx_credentials_expiry_timestamp_seconds{cluster="ha",file="kubeconfig"} 1829597640
)");
}

TEST(Metrics, UnknownValuesProduceNoMetrics) {
  const std::string text = metrics_text(overview_named("lab"), {}, {});
  for (const char* name : {"tbx_git_fetch", "tbx_etcd", "tbx_credentials"}) {
    EXPECT_EQ(text.find(name), std::string::npos) << name;
  }
}

TEST(Metrics, EveryMetricUsedByTheAlertRulesAndTheDashboardExists) {
  const std::string text = metrics_text(two_nodes(), {}, {.fetch_time = 1, .credentials_end = {{"kubeconfig", 1}}});
  for (const std::string file : {"alerts.yaml", "alerts_test.yaml", "dashboard.json"}) {
    const auto names =
        test::matches_in(test::text_of(test::source_root() + "/examples/monitoring/" + file), "(tbx_[a-z_]+)");
    EXPECT_GE(names.size(), 6U) << file;
    for (const std::string& name : names) {
      EXPECT_NE(text.find("# TYPE " + name + " "), std::string::npos) << file << ": " << name;
    }
  }
}

}  // namespace
}  // namespace tbx
