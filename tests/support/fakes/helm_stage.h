// The fixture for tests of the Helm provider.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <stop_token>
#include <string>
#include <vector>

#include "providers/helm/helm_provider.h"
#include "providers/store/api_server.h"
#include "tests/support/fakes/fake_helm.h"
#include "tests/support/fakes/noted_waits.h"
#include "tests/support/fakes/open_port.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx::test {

/// A cluster with one addon, "web", behind scripted kubectl and helm.
class HelmStage : public testing::Test {
 public:
  HelmStage();

  std::filesystem::path credentials() const { return folder / "_out/demo"; }

  const HelmState& look(const Scope& scope = {}) {
    provider.observe(spec, scope, found, {});
    return found.helm;
  }

  Status apply(const Op& op, const std::stop_token& stop = {}) {
    return provider.apply(op, ApplyContext{spec, found, note_waits_in(waits)}, stop);
  }

  /// Returns the last call of helm, skipping calls of kubectl.
  const ToolCall& last_helm() const {
    return *std::find_if(tools.calls.rbegin(), tools.calls.rend(),
                         [](const auto& call) { return call.tool == "helm"; });
  }

  void keep_the_chart_in_a_folder() {
    spec.addons[0].chart = "./charts/web";
    spec.addons[0].repo.clear();
    spec.addons[0].version.clear();
    std::filesystem::create_directories(folder / "charts/web/templates");
    std::ofstream(folder / "charts/web/Chart.yaml") << "name: web\nversion: 1.2.0\n";
  }

  PackedRelease& installed() {
    EXPECT_TRUE(apply(InstallRelease{"web"}));
    tools.calls.clear();
    waits.clear();
    return tools.releases.at("web");
  }

  OpenPort port{api_port};
  TemporaryFolder folder;
  FakeHelm tools;
  ClusterSpec spec;
  Observed found;
  std::vector<std::string> waits;
  HelmProvider provider{tools, folder / "_out/demo"};
};

}  // namespace tbx::test
