// Metrics on their way to the Prometheus in the cluster. kubectl is a script that keeps what it is given.
#include "cli/commands/watch/metrics_sender.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "tests/support/command_line.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx::test {
namespace {

constexpr const char* with_receiver =
    "{name: monitoring, values: {prometheus: {prometheusSpec: {enableRemoteWriteReceiver: true}}}}";

class MetricsSenderTest : public CommandTest {
 protected:
  MetricsSenderTest() {
    write("kubectl", R"(#!/bin/sh
cat >body
echo "$*" >>asked
[ -e broken ] || exit 0
echo "Error from server (NotFound): the server could not find the requested resource" >&2
exit 1
)");
    std::filesystem::permissions("kubectl", std::filesystem::perms::owner_all);
    std::filesystem::create_directories("_out/demo");
    write("_out/demo/kubeconfig", "clusters: [{name: demo, cluster: {server: \"https://127.0.0.1:6443\"}}]\n");
  }

  /// Sends the metrics, and waits until kubectl was called `calls` times in all.
  void send(int calls) {
    sender_.show(small_cluster(1, 1, with_receiver), "_out/demo", "tbx_things{cluster=\"demo\"} 3\n");
    for (int waits = 0; waits < 1000 && called() < calls; ++waits) {
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    EXPECT_EQ(called(), calls);
  }
  static std::ptrdiff_t called() { return exists("asked") ? std::ranges::count(read("asked"), '\n') : 0; }

  /// Waits a moment for the sender to report an error, and returns it.
  std::string trouble() {
    std::string told;
    for (int waits = 0; waits < 50 && told.empty(); ++waits) {
      told = sender_.take_trouble();
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return told;
  }

 private:
  const EnvironmentVariable kubectl_{"TBX_KUBECTL", (std::filesystem::current_path() / "kubectl").string()};
  MetricsSender sender_;
};

TEST_F(MetricsSenderTest, WatchSendsMetricsToPrometheusAndReportsAnOutageOnce) {
  send(1);
  EXPECT_EQ(trouble(), "");
  EXPECT_TRUE(contains(read("asked"),
                       "create --raw=/api/v1/namespaces/monitoring/services/"
                       "monitoring-kube-prometheus-prometheus:9090/proxy/api/v1/write --filename=-"));
  EXPECT_TRUE(contains(read("body"), "tbx_things"));
  write("broken", "");
  send(2);
  EXPECT_TRUE(
      contains(trouble(), "does not serve /api/v1/write. If you have edited the cluster's file, run tbx apply"));
  send(3);
  EXPECT_EQ(trouble(), "") << "told once";
}

TEST_F(MetricsSenderTest, WatchRejectsSendMetricsTogetherWithSimOrOnce) {
  EXPECT_TRUE(contains(expect(1, "watch cluster.yaml --send-metrics --sim w.json").err, "a simulated cluster has no"));
  EXPECT_TRUE(contains(expect(1, "watch cluster.yaml --send-metrics --once").err, "does not work with --once"));
}

TEST(ReceiverOfMetrics, SendingMetricsRequiresPrometheusWithRemoteWriteEnabled) {
  EXPECT_TRUE(receiver_of_metrics(small_cluster(1, 1, with_receiver)));
  EXPECT_EQ(receiver_of_metrics(small_cluster(1, 1)).error().message,
            "the cluster has no Prometheus: add the addon monitoring to its file");
  EXPECT_TRUE(contains(receiver_of_metrics(small_cluster(1, 1, "monitoring")).error().message,
                       "set prometheus.prometheusSpec.enableRemoteWriteReceiver to true"));
}

}  // namespace
}  // namespace tbx::test
