// What Talos itself makes of a patch as it is written, against what it makes of the one that tbx hands over.
#include <gtest/gtest.h>

#include <fstream>

#include "providers/support/tools/local_tools.h"
#include "specs/base/json_as_yaml.h"
#include "specs/patches/patch_rules.h"
#include "tests/real/support/real_tool.h"
#include "tests/support/environment_variable.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

constexpr const char* written = R"(
machine:
  files:
    - {content: x, permissions: 0644, path: /var/a, op: create}
    - {content: 0123, permissions: 0o600, path: /var/b, op: create}
  sysctls: {a: 0644, b: 1.10, c: yes, d: True, e: 1_000, f: 0x1F, g: 1e3, h: 1024, i: true, j: 2026-01-01, k: .inf}
  nodeLabels: {version: 1.20, on: off, y: n}
  env: {A: 010, B: FALSE}
  kubelet:
    extraArgs: {v: 0x2, w: 1.0}
    extraConfig: {maxPods: 0x64, word: no, list: [on, 0644, 1_0], time: 12:30}
  network: {interfaces: [{interface: eth0, mtu: 9_000, dhcp: no}]}
  registries: {config: {r.example.org: {auth: {username: 007, password: 0012345}, tls: {insecureSkipVerify: ON}}}}
  features: {rbac: y, hostDNS: {enabled: on}}
  install: {wipe: Yes, extraKernelArgs: [a=1, 010]}
  time: {disabled: off, servers: [1.10]}
cluster:
  allowSchedulingOnControlPlanes: y
  proxy: {disabled: yes}
  apiServer: {extraArgs: {a: 010}, certSANs: [1.10], env: {X: "\u2028"}}
)";

class TalosConfigs {
 public:
  explicit TalosConfigs(const std::string& talosctl) : tool_("TBX_TALOSCTL", talosctl) {
    run({"gen", "secrets", "--output-file", path("secrets.yaml")});
  }

  /// Whether talosctl refuses the patch, or the control plane's config that it leads to.
  bool refuses(const std::string& patch) {
    const std::string config = with_patch(patch);
    if (config.starts_with("failed")) return true;
    std::ofstream(path("config.yaml")) << config;
    return run({"validate", "--mode", "metal", "--config", path("config.yaml")}).starts_with("failed");
  }

  /// The control plane's config with this patch; or what talosctl says against it.
  std::string with_patch(const std::string& patch) {
    std::ofstream(path("patch.yaml")) << patch;
    return run({"gen", "config", "lab", "https://10.0.0.1:6443", "--with-secrets", path("secrets.yaml"),
                "--with-docs=false", "--with-examples=false", "--output-types", "controlplane", "--output", "-",
                "--config-patch", "@" + path("patch.yaml")});
  }

 private:
  std::string path(const std::string& name) const { return (folder_ / name).string(); }

  static std::string run(std::vector<std::string> arguments) {
    LocalTools tools;
    const auto output = tools.run({.tool = "talosctl", .arguments = std::move(arguments)});
    if (!output) return output.error().message;
    return output->exit_code == 0 ? output->out : "failed: " + output->err;
  }

  TemporaryFolder folder_;
  EnvironmentVariable tool_;
};

TEST(PatchesReading, IsThatOfTheRealTalosctl) {
  const std::string talosctl = real_tool("talosctl");
  if (talosctl.empty()) GTEST_SKIP() << no_real_tool;
  TalosConfigs configs(talosctl);
  const ReadDocuments read = read_yaml(make_source("patch.yaml", written), DocumentCount::one, always_talos);
  ASSERT_TRUE(read.problems.empty()) << read.problems.front().message;
  const std::string right = configs.with_patch(written);
  ASSERT_TRUE(right.starts_with("version: v1alpha1")) << right;
  const Document& patch = read.documents.at(0);
  EXPECT_EQ(configs.with_patch(json_as_yaml(as_talos_takes({patch, patch.value, ""}).dump())), right);
}

TEST(PatchesReading, AgreesWithTheRealTalosctlAboutWhatIsWrong) {
  const std::string talosctl = real_tool("talosctl");
  if (talosctl.empty()) GTEST_SKIP() << no_real_tool;
  TalosConfigs configs(talosctl);
  const std::string document = "{apiVersion: v1alpha1, kind: ";
  for (const std::string& patch : std::vector<std::string>{
           "{machine: {sysctls: {vm.swappiness: 10}}}",
           "{machine: {sysctl: {vm.swappiness: 10}}}",
           "{machine: {network: {nameservers: 1.1.1.1}}}",
           "{machine: {network: {interfaces: [{interface: eth1, dhpc: true}]}}}",
           "{machine: {network: {interfaces: [{dhcp: true}]}}}",
           "{machine: {features: {kubePrism: {port: \"7445\"}}}}",
           "{machine: {time: {bootTimeout: 90}}}",
           "{machine: {kubelet: {extraConfig: {staticPodPath: /a}}}}",
           "{machine: {kubelet: {extraConfig: {maxPods: 200}}}}",
           "{machine: {nodeTaints: {a: db}}}",
           "{machine: {install: {wipe: yes, diskSelector: {size: '>= 10GB'}}}}",
           "{cluster: {network: {cni: {name: calico}}}}",
           "{persist: false}",
           document + "UserVolumeConfig, name: data, provisioning: {minSize: 5GB, diskSelector: {match: system_disk}}}",
           document + "UserVolumeConfig, name: data, provisioning: {minSize: much}}",
           document + "VolumeConfig, name: data}",
           document + "LinkConfig, name: eth1, addresses: [{address: 10.0.0.5}]}",
           document + "LinkConfg, name: eth1}",
           document + "KubeletConfig, config: {maxPods: 200}}",
       }) {
    const LoadedSpec loaded = load_keys("talos: {version: v1.13.12}\npatches: [" + patch + "]");
    EXPECT_EQ(has_errors(loaded.problems), configs.refuses(patch)) << patch;
  }
}

}  // namespace
}  // namespace tbx::test
