// Tests patches that look valid, but make nodes fail at each start, never take effect, or get the whole config refused.
#include <gtest/gtest.h>

#include "tests/support/worlds/expected_problems.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

TEST(PatchPitfalls, PatchValidationReportsFilesAndDisksThatKeepANodeFromStarting) {
  const auto file = [](const std::string& keys) { return "patches: [{machine: {files: [{" + keys + "}]}}]"; };
  expect_problems({
      {file("path: /var/etc/note, content: a"),
       {"5:32: error: this entry of machine.files has no op, so Talos would fail at each start: write op: create for a "
        "new file, and append or overwrite for an existing one"}},
      {file("path: /var/etc/note, content: a, op: \"\""),
       {"5:32: error: this entry of machine.files has no op, so Talos would fail at each start: write op: create for a "
        "new file, and append or overwrite for an existing one"}},
      {file("path: /etc/note, content: a, op: create"),
       {"5:33: error: Talos can create files only below /var, and fails at each start with any other path: choose a "
        "path there"}},
      {file("path: /opt/cni/a, content: a, op: create"),
       {"5:33: error: Talos can create files only below /var, and fails at each start with any other path: choose a "
        "path there"}},
      {file("content: a, op: create"),
       {"5:32: error: Talos can create files only below /var, and fails at each start with any other path: choose a "
        "path there"}},
      {file("path: /var/etc/note, content: a, op: create, permissions: 644"),
       {"5:78: warning: 644 is read as a decimal number. If you mean an octal one, write 0o644"}},
      {file("path: /var/etc/note, content: a, op: create, permissions: 0o644"), {}},
      {file("path: /var/etc/note, content: a, op: create, permissions: 420"), {}},
      {file("path: /etc/cri/conf.d/20-customization.part, content: a, op: create"), {}},
      {file("path: /etc/hosts, content: a, op: overwrite"), {}},
      {"patches: [{machine: {disks: [{device: /dev/sdb, partitions: [{mountpoint: /var/mnt/a}]}]}}]",
       {"5:24: warning: this patch needs a second disk, but tbx gives each node only one. Remove the patch, or attach "
        "a second disk in Hyper-V yourself: without it, no service starts on the node"}},
  });
}

TEST(PatchPitfalls, PatchValidationWarnsOfTaintsAndLabelsThatAKubeletMayNotSet) {
  const std::string control_planes = "controlPlane: ";
  const std::string workers = "workers: ";
  const std::string taints = "{patches: [{machine: {nodeTaints: {dedicated: \"db:NoSchedule\"}}}]}";
  const std::string role = "{patches: [{machine: {nodeLabels: {node-role.kubernetes.io/db: \"\"}}}]}";
  const auto labelled = [](const std::string& label) {
    return "workers: {patches: [{machine: {nodeLabels: {" + label + ": a}}}]}";
  };
  expect_problems({
      {workers + taints,
       {"5:34: warning: a kubelet may not change its own taints, so Kubernetes would reject the taints and labels of "
        "this worker: move the taints from the patch to the pool's \"taints\" key"}},
      {workers + role,
       {"5:47: warning: a kubelet may not set the label node-role.kubernetes.io/db, so Kubernetes would reject all "
        "labels of this worker: move it from the patch to the pool's key labels"}},
      {labelled("node-restriction.kubernetes.io/zone"),
       {"5:47: warning: a kubelet may not set the label node-restriction.kubernetes.io/zone, so Kubernetes would "
        "reject all labels of this worker: move it from the patch to the pool's key labels"}},
      {labelled("example.k8s.io/a"),
       {"5:47: warning: a kubelet may not set the label example.k8s.io/a, so Kubernetes would reject all labels of "
        "this worker: move it from the patch to the pool's key labels"}},
      {"workers: {}\npatches: [{machine: {nodeTaints: {a: NoExecute}}}]",
       {"6:24: warning: a kubelet may not change its own taints, so Kubernetes would reject the taints and labels of "
        "this worker: move the taints from the patch to the pool's \"taints\" key"}},
      {"workers: {count: 0}\npatches: [{machine: {nodeTaints: {a: NoExecute}}}]", {}},
      {control_planes + taints, {}},
      {control_planes + role, {}},
      {labelled("topology.kubernetes.io/zone"), {}},
      {labelled("node.kubernetes.io/instance-type"), {}},
      {labelled("example.org/tier"), {}},
      {"workers: {patches: [{machine: {nodeTaints: {$patch: delete}}}]}", {}},
  });
}

TEST(PatchPitfalls, PatchValidationReportsSettingsThatTalosRejects) {
  expect_problems({
      {"patches: [{machine: {kubelet: {extraConfig: {staticPodPath: /a}}}}]",
       {"5:48: error: Talos itself sets the kubelet's staticPodPath: leave it out"}},
      {"patches: [{machine: {nodeLabels: {a b: c}}}]",
       {"5:37: error: \"a b\" can't be a key here: use letters, digits, \"-\", \"_\" and \".\", as in \"tier\" or "
        "\"example.org/tier\""}},
      {"patches: [{machine: {nodeLabels: {a: b c}}}]",
       {"5:37: error: a label's value can have at most 63 characters: letters and digits, with -, _ or . between "
        "them"}},
      {"patches: [{machine: {nodeTaints: {a: db}}}]",
       {"5:37: error: a taint has to end in NoSchedule, PreferNoSchedule or NoExecute, like database:NoSchedule"}},
      {"patches: [{persist: false}]", {"5:14: error: Talos does not accept persist: false, so leave this key out"}},
      {"patches: [{machine: {install: {extraKernelArgs: [a=b]}}}]",
       {"5:34: warning: Talos refuses extraKernelArgs on a new node, whose image has its own kernel arguments: choose "
        "a talos.schematic that includes yours"}},
      {"patches: [{machine: {install: {extraKernelArgs: [a=b], grubUseUKICmdline: false}}}]", {}},
      {"patches: [{machine: {features: {hostDNS: {enabled: false}}}}]",
       {"5:45: warning: from Talos 1.13 on, this setting also needs machine.features.hostDNS.forwardKubeDNSToHost: "
        "false"}},
      {"workers: {patches: [{machine: {network: {interfaces: [{interface: eth1, vip: {ip: 10.0.0.5}}]}}}]}",
       {"5:75: error: Talos accepts this only on control planes: move it to controlPlane.patches"}},
      {"workers: {patches: [{machine: {features: {kubernetesTalosAPIAccess: {enabled: true}}}}]}",
       {"5:45: error: Talos accepts this only on control planes: move it to controlPlane.patches"}},
  });
}

TEST(PatchPitfalls, WorkersSkipControlPlaneSettingsInAPatchForAllNodes) {
  const ClusterSpec spec = spec_of(load_keys(R"(workers: {}
talos: {version: v1.14.1}
patches:
  - machine:
      features: {kubernetesTalosAPIAccess: {enabled: true}}
      network: {interfaces: [{interface: eth1, vip: {ip: 10.0.0.5}}]}
  - {apiVersion: v1alpha1, kind: KubeCoreDNSConfig, image: a})"));
  EXPECT_EQ(node_of(spec, "lab-cp-01").patches.size(), 2U);
  EXPECT_EQ(node_of(spec, "lab-worker-01").patches,
            std::vector<std::string>{R"({"machine":{"network":{"interfaces":[{"interface":"eth1"}]}}})"});
}

}  // namespace
}  // namespace tbx::test
