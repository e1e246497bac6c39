// Patch files as home labs publish them: from nothing one apply, then an empty plan, and what Talos' own tool makes of
// them is just what is wanted.
#include <gtest/gtest.h>

#include "tests/support/lab/living_cluster.h"
#include "tests/support/lab/patched_by_talos.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

struct PatchFile {
  const char* about;
  const char* text;
};

const std::vector<PatchFile> patch_files{
    {"kernel settings for databases and search", R"(
machine:
  sysctls:
    vm.max_map_count: 262144
    vm.nr_hugepages: 1024
    net.core.somaxconn: 65535
    net.ipv4.ip_forward: 1
  kernel:
    modules:
      - name: nvme_tcp
      - {name: drbd, parameters: [usermode_helper=disabled]}
)"},
    {"a kubelet with more pods and a folder for storage", R"(
machine:
  kubelet:
    extraArgs: {rotate-server-certificates: true, v: 2}
    extraConfig: {maxPods: 250, imageGCHighThresholdPercent: 70, serializeImagePulls: false}
    extraMounts:
      - destination: /var/lib/longhorn
        type: bind
        source: /var/lib/longhorn
        options: [bind, rshared, rw]
)"},
    {"mirrors of registries, and a login", R"(
machine:
  registries:
    mirrors:
      docker.io: {endpoints: [http://10.0.0.9:5000], overridePath: false}
      ghcr.io: {endpoints: [http://10.0.0.9:5001], skipFallback: true}
    config:
      registry.lab.example: {auth: {username: lab, password: 12345}, tls: {insecureSkipVerify: true}}
)"},
    {"time and names from the router", R"(
machine:
  time: {servers: [10.0.0.1, /dev/ptp0], bootTimeout: 2m}
  network:
    nameservers: [10.0.0.1, 9.9.9.9]
    searchDomains: [lab.example]
    extraHostEntries: [{ip: 10.0.0.9, aliases: [nas, nas.lab.example]}]
)"},
    {"logins to the API server by OIDC", R"(
cluster:
  apiServer:
    certSANs: [k8s.lab.example, 10.0.0.5]
    extraArgs:
      oidc-issuer-url: https://id.lab.example
      oidc-client-id: kubernetes
      oidc-username-claim: email
      oidc-groups-claim: groups
)"},
    {"no Pod Security by default, and metrics for Prometheus", R"(
cluster:
  apiServer:
    admissionControl:
      $patch: delete
  controllerManager: {extraArgs: {bind-address: 0.0.0.0}}
  scheduler: {extraArgs: {bind-address: 0.0.0.0}}
  etcd: {extraArgs: {listen-metrics-urls: http://0.0.0.0:2381}}
)"},
    {"volumes for data, and a smaller one for the system", R"(
apiVersion: v1alpha1
kind: VolumeConfig
name: EPHEMERAL
provisioning: {diskSelector: {match: system_disk}, minSize: 10GB, maxSize: 15GiB, grow: false}
---
apiVersion: v1alpha1
kind: UserVolumeConfig
name: data
provisioning: {diskSelector: {match: "!system_disk"}, minSize: 2GB, grow: true}
filesystem: {type: xfs}
)"},
    {"files, devices and logs", R"(
machine:
  files:
    - path: /etc/cri/conf.d/20-customization.part
      op: create
      content: |
        [plugins."io.containerd.cri.v1.images"]
          discard_unpacked_layers = false
  udev: {rules: ['SUBSYSTEM=="drm", GROUP="44", MODE="0660"']}
  logging: {destinations: [{endpoint: "udp://10.0.0.9:6051/", format: json_lines, extraTags: {site: 1}}]}
)"},
    {"labels, notes and taints by number", R"(
machine:
  nodeLabels: {topology.kubernetes.io/zone: 1, example.org/ssd: true}
  nodeAnnotations: {example.org/rack: 7}
  nodeTaints: {example.org/batch: "true:PreferNoSchedule"}
  certSANs: [node.lab.example]
)"},
    {"a watchdog, the firewall and a card of one's own", R"(
apiVersion: v1alpha1
kind: WatchdogTimerConfig
device: /dev/watchdog0
timeout: 5m
---
apiVersion: v1alpha1
kind: NetworkRuleConfig
name: kubelet
portSelector: {ports: [10250, 10256-10260], protocol: tcp}
ingress: [{subnet: 10.0.0.0/8}, {subnet: 172.16.0.0/12, except: 172.16.9.0/24}]
---
machine:
  network: {interfaces: [{interface: eth1, dhcp: true, dhcpOptions: {routeMetric: 2048}}]}
)"},
};

ClusterSpec spec_with(const Files& files, const std::string& patches) {
  return spec_of(load_keys("workers: {count: 1}\npatches: [" + patches + "]", files));
}

TEST(PatchFile, OfAHomeLabSettlesWithOneApply) {
  for (const PatchFile& file : patch_files) {
    SCOPED_TRACE(file.about);
    SimLab lab(spec_with({{"patch.yaml", file.text}}, "patch.yaml"));
    EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
    EXPECT_EQ(kinds_of(lab.plan()), Lines{});
    if (!has_real_talosctl()) continue;  // `make lab` also compares with the config that talosctl makes
    for (const NodeSpec& node : lab.spec.nodes) EXPECT_EQ(wanted_and_reported(lab.spec, node).differences, Lines{});
  }
}

TEST(PatchFile, TakenOutAgainLeavesNothingBehind) {
  for (const PatchFile& file : patch_files) {
    SCOPED_TRACE(file.about);
    SimLab lab(spec_with({{"patch.yaml", file.text}}, "patch.yaml"));
    lab.converge();
    lab.spec = spec_with({}, "");
    EXPECT_TRUE(std::ranges::count(kinds_of(lab.plan()), "apply-config"));
    EXPECT_EQ(lab.converge().exit_code, ExitCode::done);
    EXPECT_EQ(kinds_of(lab.plan()), Lines{});
  }
}

class PatchedCluster : public LivingCluster {
 protected:
  PatchedCluster()
      : LivingCluster(
            "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: home}\n"
            "spec:\n  workers: {count: 1}\n  addons: [cilium]\n") {}
};

TEST_F(PatchedCluster, TakesOnePatchFileOfAHomeLabAfterTheOther) {
  edit("spec:\n", "spec:\n  patches: [patch.yaml]\n");
  for (const PatchFile& file : patch_files) {
    SCOPED_TRACE(file.about);
    write("patch.yaml", file.text);
    const Journal journal = applied();
    EXPECT_TRUE(journal.started_in_round(1).contains("apply-config/home-cp-01")) << journal.trouble();
  }
}

}  // namespace
}  // namespace tbx::test
