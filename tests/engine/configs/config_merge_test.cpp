// Patches of the machine config: what is wanted is what a node reports. Held against Talos' own tool where there is
// one.
#include "engine/configs/config_merge.h"

#include <gtest/gtest.h>

#include "tests/support/lab/patched_by_talos.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using nlohmann::json;
using Lines = std::vector<std::string>;

/// Keys of `spec`, and what they come to in the config of the control plane, where the worker's differs not at all.
struct Case {
  const char* keys;
  FlatConfig wanted;
};

FlatConfig without_own_settings(FlatConfig config) {
  std::erase_if(config, [](const auto& leaf) {
    return leaf.first.starts_with("HostnameConfig.") ||
           leaf == std::pair<const std::string, std::string>("machine.time.bootTimeout", R"("1m0s")") ||
           leaf.first == "machine.sysctls.kernel.kexec_load_disabled" ||
           leaf.first == "cluster.allowSchedulingOnControlPlanes" ||
           leaf.first == "machine.nodeLabels.node.kubernetes.io/exclude-from-external-load-balancers";
  });
  return config;
}

/// No node addresses, so that patches stand alone.
ClusterSpec spec_with(const std::string& keys) {
  return spec_of(load_keys("network: {nodeSubnet: none}\nworkers: {count: 1}\n" + keys));
}

void expect_wanted(const std::vector<Case>& cases) {
  for (const Case& one : cases) {
    const ClusterSpec spec = spec_with(one.keys);
    EXPECT_EQ(without_own_settings(wanted_of(spec, spec.nodes.front())), one.wanted) << one.keys;
    if (!has_real_talosctl()) continue;
    for (const NodeSpec& node : spec.nodes) {
      EXPECT_EQ(wanted_and_reported(spec, node).differences, Lines{}) << one.keys << " on " << node.name;
    }
  }
}

TEST(ConfigMerge, WantsValuesInTheWordsInWhichANodeReportsThem) {
  expect_wanted({
      {"patches: [{machine: {sysctls: {vm.nr_hugepages: 1024}}}]", {{"machine.sysctls.vm.nr_hugepages", R"("1024")"}}},
      {"patches: [{machine: {sysctls: {a: 1.10, b: true}}}]",
       {{"machine.sysctls.a", R"("1.10")"}, {"machine.sysctls.b", R"("true")"}}},
      {"patches: [{machine: {nodeLabels: {rack: 7, empty: \"\"}}}]",
       {{"machine.nodeLabels.rack", R"("7")"}, {"machine.nodeLabels.empty", R"("")"}}},
      {"patches: [{machine: {kubelet: {extraArgs: {v: 4}, extraConfig: {maxPods: 200, registryPullQPS: 0}}}}]",
       {{"machine.kubelet.extraArgs.v", R"("4")"},
        {"machine.kubelet.extraConfig.maxPods", "200"},
        {"machine.kubelet.extraConfig.registryPullQPS", "0"}}},
      {"patches: [{machine: {env: {GRPC_GO_LOG_VERBOSITY_LEVEL: 99}}}]",
       {{"machine.env.GRPC_GO_LOG_VERBOSITY_LEVEL", R"("99")"}}},
      {"patches: [{machine: {time: {bootTimeout: 2m}}}]", {{"machine.time.bootTimeout", R"("2m0s")"}}},
      {"patches: [{apiVersion: v1alpha1, kind: WatchdogTimerConfig, device: /dev/watchdog0, timeout: 5m}]",
       {{"WatchdogTimerConfig.device", R"("/dev/watchdog0")"}, {"WatchdogTimerConfig.timeout", R"("5m0s")"}}},
      {"patches: [{cluster: {adminKubeconfig: {certLifetime: 8760h}}}]",
       {{"cluster.adminKubeconfig.certLifetime", R"("8760h0m0s")"}}},
      {"patches: [{machine: {disks: [{device: /dev/sdb, partitions: [{mountpoint: /var/mnt/a, size: 20GB}]}]}}]",
       {{"machine.disks[/dev/sdb].device", R"("/dev/sdb")"},
        {"machine.disks[/dev/sdb].partitions[0].mountpoint", R"("/var/mnt/a")"},
        {"machine.disks[/dev/sdb].partitions[0].size", R"("20 GB")"}}},
      {"patches: [{machine: {files: [{path: /var/a, content: x, op: create}]}}]",
       {{"machine.files[/var/a].path", R"("/var/a")"},
        {"machine.files[/var/a].content", R"("x")"},
        {"machine.files[/var/a].op", R"("create")"}}},
      {"patches: [{machine: {registries: {config: {r: {auth: {username: 12, password: 34}}}}}}]",
       {{"machine.registries.config.r.auth.username", R"("12")"},
        {"machine.registries.config.r.auth.password", R"("34")"}}},
      {"patches: [{machine: {logging: {destinations: [{endpoint: \"udp://10.0.0.1:5\", format: json_lines, "
       "extraTags: {a: 1}}]}}}]",
       {{"machine.logging.destinations[0].endpoint", R"("udp://10.0.0.1:5")"},
        {"machine.logging.destinations[0].extraTags.a", R"("1")"},
        {"machine.logging.destinations[0].format", R"("json_lines")"}}},
      {"patches: [{machine: {install: {extraKernelArgs: [5, quiet]}}}]",
       {{"machine.install.extraKernelArgs", R"(["5","quiet"])"}}},
  });
}

TEST(ConfigMerge, AddsListsUpAndReplacesWhatTalosReplaces) {
  expect_wanted({
      {"patches: [{cluster: {apiServer: {certSANs: [b]}}}, {cluster: {apiServer: {certSANs: [a, b]}}}]",
       {{"cluster.apiServer.certSANs", R"(["a","b"])"}}},
      {"patches: [{machine: {time: {servers: [b]}}}]\ncontrolPlane: {patches: [{machine: {time: {servers: [a]}}}]}",
       {{"machine.time.servers", R"(["b","a"])"}}},
      {"patches: [{machine: {network: {nameservers: [9.9.9.9]}}}, {machine: {network: {nameservers: [1.1.1.1]}}}]",
       {{"machine.network.nameservers", R"(["9.9.9.9","1.1.1.1"])"}}},
      {"patches: [{machine: {install: {extraKernelArgs: [a]}}}, {machine: {install: {extraKernelArgs: [a]}}}]",
       {{"machine.install.extraKernelArgs", R"(["a","a"])"}}},
      {"patches: [{machine: {kernel: {modules: [{name: a}]}}}, {machine: {kernel: {modules: [{name: b}]}}}]",
       {{"machine.kernel.modules[a].name", R"("a")"}, {"machine.kernel.modules[b].name", R"("b")"}}},
      {"patches: [{machine: {network: {interfaces: [{interface: eth1, dhcp: true}]}}}, "
       "{machine: {network: {interfaces: [{interface: eth1, mtu: 9000}]}}}]",
       {{"machine.network.interfaces[eth1].dhcp", "true"},
        {"machine.network.interfaces[eth1].interface", R"("eth1")"},
        {"machine.network.interfaces[eth1].mtu", "9000"}}},
      {"patches: [{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, provisioning: {minSize: 5GB}}, "
       "{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, provisioning: {minSize: 9GB, grow: false}}]",
       {{"UserVolumeConfig[a].provisioning.grow", "false"}, {"UserVolumeConfig[a].provisioning.minSize", R"("9GB")"}}},
      {"patches: [{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, provisioning: {minSize: 5GB}}, "
       "{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, provisioning: {grow: true}}]",
       {{"UserVolumeConfig[a].provisioning.grow", "true"}}},
      {"patches: [{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, provisioning: {minSize: 5GB}}, "
       "{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, filesystem: {type: ext4}}]",
       {{"UserVolumeConfig[a].filesystem.type", R"("ext4")"}}},
      {"patches: [{apiVersion: v1alpha1, kind: NetworkRuleConfig, name: a, portSelector: {ports: [1], protocol: tcp}, "
       "ingress: [{subnet: 10.0.0.0/8}]}, {apiVersion: v1alpha1, kind: NetworkRuleConfig, name: a, "
       "portSelector: {ports: [2, 5-6]}, ingress: [{subnet: 172.16.0.0/12}]}]",
       {{"NetworkRuleConfig[a].ingress[172.16.0.0/12].subnet", R"("172.16.0.0/12")"},
        {"NetworkRuleConfig[a].portSelector.ports", R"([2,"5-6"])"},
        {"NetworkRuleConfig[a].portSelector.protocol", R"("tcp")"}}},
      {"patches: [{machine: {sysctls: {a: 1, b: 2}}}, {machine: {sysctls: {a: \"\", b: 3}}}]",
       {{"machine.sysctls.a", R"("1")"}, {"machine.sysctls.b", R"("3")"}}},
  });
}

TEST(ConfigMerge, DeletesWhatIsThereAndPassesOverTheRest) {
  const std::string two = "patches: [{machine: {sysctls: {a: 1, b: 2}}}, ";
  expect_wanted({
      {(two + "{machine: {sysctls: {$patch: delete}}}]").c_str(), {}},
      {(two + "{machine: {sysctls: {a: {$patch: delete}, c: 3}}}]").c_str(),
       {{"machine.sysctls.b", R"("2")"}, {"machine.sysctls.c", R"("3")"}}},
      {"patches: [{machine: {sysctls: {$patch: delete}}, cluster: {apiServer: {certSANs: {$patch: delete}}}}]", {}},
      {"patches: [{machine: {certSANs: [a]}}, {machine: {certSANs: {$patch: delete}}}, {machine: {certSANs: [b]}}]",
       {{"machine.certSANs", R"(["b"])"}}},
      {"patches: [{machine: {network: {interfaces: [{interface: eth1, dhcp: true}, {interface: eth2}]}}}, "
       "{machine: {network: {interfaces: [{dhcp: true, interface: eth1, $patch: delete}]}}}]",
       {{"machine.network.interfaces[eth2].interface", R"("eth2")"}}},
      {"patches: [{apiVersion: v1alpha1, kind: DHCPv4Config, name: eth1}, "
       "{apiVersion: v1alpha1, kind: DHCPv4Config, name: eth2}, "
       "{apiVersion: v1alpha1, kind: DHCPv4Config, name: eth1, $patch: delete}, "
       "{apiVersion: v1alpha1, kind: DHCPv4Config, name: eth3, $patch: delete}]",
       {{"DHCPv4Config[eth2]", "{}"}}},
      {"patches: [{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, provisioning: {minSize: 5GB, maxSize: 9GB}}, "
       "{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, provisioning: {minSize: {$patch: delete}}}]",
       {{"UserVolumeConfig[a].provisioning.maxSize", R"("9GB")"}}},
      {"patches: [{cluster: {apiServer: {auditPolicy: {$patch: delete}}}}]",
       {{"cluster.apiServer.auditPolicy.apiVersion", "null"},
        {"cluster.apiServer.auditPolicy.kind", "null"},
        {"cluster.apiServer.auditPolicy.rules[0].level", "null"}}},
  });
}

TEST(ConfigMerge, LimitsTheWaitForATimeServerWhereTheUsersPatchesDoNot) {
  const std::string document = "apiVersion: v1alpha1, kind: TimeSyncConfig";
  const std::vector<std::pair<std::string, FlatConfig>> cases{
      {"machine: {sysctls: {a: 1}}", {{"machine.time.bootTimeout", R"("1m0s")"}}},
      {"machine: {time: {servers: [ntp]}}",
       {{"machine.time.bootTimeout", R"("1m0s")"}, {"machine.time.servers", R"(["ntp"])"}}},
      {"machine: {time: {disabled: true}}",
       {{"machine.time.bootTimeout", R"("1m0s")"}, {"machine.time.disabled", "true"}}},
      {"machine: {time: {bootTimeout: 5m}}", {{"machine.time.bootTimeout", R"("5m0s")"}}},
      {document + ", ntp: {servers: [ntp]}",
       {{"TimeSyncConfig.bootTimeout", R"("1m0s")"}, {"TimeSyncConfig.ntp.servers", R"(["ntp"])"}}},
      {document + ", bootTimeout: 5m", {{"TimeSyncConfig.bootTimeout", R"("5m0s")"}}},
  };
  for (const auto& [patch, wanted] : cases) {
    const ClusterSpec spec = spec_with("patches: [{" + patch + "}]");
    FlatConfig config = wanted_of(spec, spec.nodes.front());
    std::erase_if(config, [](const auto& leaf) {
      return !leaf.first.starts_with("machine.time.") && !leaf.first.starts_with("TimeSyncConfig.");
    });
    EXPECT_EQ(config, wanted) << patch;
    if (!has_real_talosctl()) continue;
    EXPECT_EQ(wanted_and_reported(spec, spec.nodes.front()).differences, Lines{}) << patch;
  }
}

TEST(ConfigMerge, LeavesKexecToAPatchThatSpeaksOfIt) {
  const auto kexec_with = [](const std::string& keys) {
    const ClusterSpec spec = spec_with(keys);
    return wanted_of(spec, spec.nodes.front())["machine.sysctls.kernel.kexec_load_disabled"];
  };
  EXPECT_EQ(kexec_with(""), R"("1")");
  EXPECT_EQ(kexec_with("patches: [{machine: {sysctls: {kernel.kexec_load_disabled: 0}}}]"), R"("0")");
}

TEST(ConfigMerge, SeesADeletionInTheDefaultsOfALivingNode) {
  const ClusterSpec before = spec_with("");
  const ClusterSpec after = spec_with("patches: [{cluster: {apiServer: {admissionControl: {$patch: delete}}}}]");
  const FlatConfig with_defaults = wanted_of(before, before.nodes.front());
  const FlatConfig without = wanted_of(after, after.nodes.front());
  const std::string enforce = "cluster.apiServer.admissionControl[PodSecurity].configuration.defaults.enforce: ";
  const Lines deleted = differences(Role::control_plane, with_defaults, without);
  EXPECT_TRUE(std::ranges::count(deleted, enforce + "\"baseline\" -> null")) << json(deleted);
  const Lines restored = differences(Role::control_plane, without, with_defaults);
  EXPECT_TRUE(std::ranges::count(restored, enforce + "null -> \"baseline\"")) << json(restored);
  EXPECT_EQ(wanted_of(after, after.nodes.back()), wanted_of(before, before.nodes.back())) << "workers have none";
}

TEST(ConfigMerge, TellsAnEmptyLabelFromOneThatIsAbsent) {
  const auto changes_by = [](const std::string& patch) {
    const ClusterSpec before = spec_with("");
    const ClusterSpec after = spec_with("patches: [{machine: " + patch + "}]");
    return differences(Role::control_plane, wanted_of(before, before.nodes.front()),
                       wanted_of(after, after.nodes.front()));
  };
  EXPECT_EQ(changes_by("{nodeLabels: {fast: ''}}"), Lines{R"(machine.nodeLabels.fast: null -> "")"});
  EXPECT_EQ(changes_by("{nodeAnnotations: {seen: }}"), Lines{R"(machine.nodeAnnotations.seen: null -> "")"});
  const std::string label = "node.kubernetes.io/exclude-from-external-load-balancers";
  EXPECT_EQ(changes_by("{nodeLabels: {" + label + ": {$patch: delete}}}"),
            Lines{"machine.nodeLabels." + label + R"(: "" -> null)"});
}

}  // namespace
}  // namespace tbx::test
