// Stops an observation while the other side hangs. The tests use real processes and connections.
#include <gtest/gtest.h>

#include <boost/asio.hpp>
#include <chrono>
#include <fstream>
#include <functional>
#include <thread>

#include "engine/run/look.h"
#include "providers/access/access_provider.h"
#include "providers/hyperv/hyperv_provider.h"
#include "providers/support/powershell/local_powershell.h"
#include "providers/support/tools/local_tools.h"
#include "providers/talos/talos_provider.h"
#include "tests/support/environment_variable.h"
#include "tests/support/fakes/http_server.h"
#include "tests/support/fakes/kubernetes_stage.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

using boost::asio::ip::tcp;

/// A system that answers at once.
class Answering : public Provider {
 public:
  Answering(System system, std::function<void(Observed&)> answer) : system_(system), answer_(std::move(answer)) {}
  System system() const override { return system_; }
  void observe(const ClusterSpec&, const Scope&, Observed& found, const std::stop_token&) override { answer_(found); }
  Status apply(const Op&, const ApplyContext&, std::stop_token) override { return {}; }

 private:
  System system_;
  std::function<void(Observed&)> answer_;
};

struct AStoppedLook : testing::Test {
  /// Writes a program that reads nothing, prints nothing, and does not end.
  std::string silent_program() {
    const std::filesystem::path file = folder / "silent";
    std::ofstream(file) << "#!/bin/sh\nexec sleep 60\n";
    std::filesystem::permissions(file, std::filesystem::perms::owner_all);
    return file.string();
  }

  /// Observes, stops the observation after a moment, and expects it to end soon afterwards.
  Observed look_at(std::vector<Provider*> providers) {
    const auto began = std::chrono::steady_clock::now();
    std::stop_source stop;
    const std::jthread user([&] {
      std::this_thread::sleep_for(std::chrono::milliseconds(300));
      stop.request_stop();
    });
    Observed found = look(providers, stage.spec, {}, stop.get_token());
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
    EXPECT_GE(took.count(), 0.3) << "nothing was waited for";
    EXPECT_LT(took.count(), 2);
    return found;
  }

  test::TemporaryFolder folder;
  test::KubernetesStage stage;
  Answering host{System::hyperv, [this](Observed& found) { found = stage.found; }};
};

TEST_F(AStoppedLook, CancellingObserveWhilePowerShellHangsReportsTheHostAsUnknown) {
  const test::EnvironmentVariable program("TBX_POWERSHELL", silent_program());
  LocalPowerShell shell;
  LocalHostFiles files;
  HypervProvider hyperv(shell, shell, files, folder / "_out");
  const Observed found = look_at({&hyperv});
  EXPECT_EQ(found.host.presence, Presence::unknown);
  EXPECT_EQ(found.host.reason, "stopped");
}

TEST_F(AStoppedLook, CancellingObserveWhileTalosctlHangsReportsTalosAndEtcdAsUnknown) {
  const test::EnvironmentVariable program("TBX_TALOSCTL", silent_program());
  LocalTools tools;
  TalosProvider talos(tools, stage.place.credentials());
  const Observed found = look_at({&host, &talos});
  EXPECT_EQ(found.host.presence, Presence::present) << "it had answered";
  EXPECT_EQ(found.talos_presence, Presence::unknown);
  EXPECT_EQ(found.talos_reason, "stopped");
  EXPECT_EQ(found.etcd.presence, Presence::unknown);
}

TEST_F(AStoppedLook, CancellingObserveWhileTheApiServerHangsReportsKubernetesAsUnknown) {
  boost::asio::io_context context;
  const tcp::acceptor hanging(context, {boost::asio::ip::make_address("127.66.6.9"), 6443});
  for (Machine& machine : stage.found.host.machines) machine.dhcp_address = "127.66.6.9";
  const Observed found = look_at({&host, &stage.provider});
  EXPECT_EQ(found.kubernetes.presence, Presence::unknown);
  EXPECT_EQ(found.kubernetes.reason, "stopped");
}

TEST_F(AStoppedLook, CancellingObserveWhileTheIngressHangsReportsRoutesAsUnknown) {
  test::HttpServer server([](const std::string&) { return test::HttpReply{"", test::Then::hang}; });
  Answering kubernetes(System::kubernetes, [](Observed& found) {
    found.kubernetes.presence = Presence::present;
    found.kubernetes.ingress_address = "127.0.0.1";
  });
  std::ofstream(folder / "hosts") << "127.0.0.1 localhost\n";
  stage.spec.routes.emplace_back().host = "grafana.lab.local";
  AccessProvider access(stage.place.credentials(),
                        {.hosts_file = folder / "hosts", .ingress_port = server.port(), .probe_seconds = 60});
  const Observed found = look_at({&kubernetes, &access});
  EXPECT_EQ(found.access.presence, Presence::unknown);
  EXPECT_TRUE(found.access.probes.empty()) << "a route that was not asked to the end is not one that fails";
  EXPECT_EQ(found.access.reason, "stopped");
}

}  // namespace
}  // namespace tbx
