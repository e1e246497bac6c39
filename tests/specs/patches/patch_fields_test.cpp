// Tests the check of a patch's keys, values and documents against its Talos release, also if the file names none.
#include <gtest/gtest.h>

#include "specs/secrets/unknown_secret.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

struct Case {
  std::string patch;
  Lines problems;
};

/// Each patch is in line 6, from column 13 on.
void expect_with(const std::string& talos, const std::vector<Case>& cases) {
  for (const Case& one : cases) {
    EXPECT_EQ(problems_in("talos: {" + talos + "}\npatches: [" + one.patch + "]"), one.problems) << one.patch;
  }
}

void expect_problems(const std::vector<Case>& cases) { expect_with("version: v1.13.12", cases); }

std::string document(const std::string& keys) { return "{apiVersion: v1alpha1, kind: " + keys + "}"; }

TEST(PatchFields, PatchValidationReportsUnknownKeysAtAnyDepth) {
  expect_problems({
      {"{machine: {sysctl: {vm.swappiness: \"10\"}}}",
       {"6:24: error: unknown key \"sysctl\": did you mean \"sysctls\"?"}},
      {"{machine: {kubelet: {extraMount: []}}}",
       {"6:34: error: unknown key \"extraMount\": did you mean \"extraMounts\"?"}},
      {"{machine: {network: {interfaces: [{interface: eth1, dhpc: true}]}}}",
       {"6:65: error: unknown key \"dhpc\": did you mean \"dhcp\"?"}},
      {"{machine: {registries: {mirrors: {docker.io: {endpoint: [a]}}}}}",
       {"6:59: error: unknown key \"endpoint\": did you mean \"endpoints\"?"}},
      {"{cluster: {apiServer: {extraVolumes: [{hostPath: /a, mountpath: /b}]}}}",
       {"6:66: error: unknown key \"mountpath\": did you mean \"mountPath\"?"}},
      {"{cluster: {network: {cni: {flannel: {extraArg: [a]}}}}}",
       {"6:50: error: unknown key \"extraArg\": did you mean \"extraArgs\"?"}},
      {"{machine: {features: {hostDns: {enabled: true}}}}",
       {"6:35: error: unknown key \"hostDns\": did you mean \"hostDNS\"?"}},
      {"{machine: {zzzzzz: 1}}", {"6:24: error: unknown key \"zzzzzz\": Talos has no such key here"}},
      {document("VolumeConfig, name: EPHEMERAL, provisioning: {maxsize: 5GB}"),
       {"6:88: error: unknown key \"maxsize\": did you mean \"maxSize\"?"}},
      {document("UserVolumeConfig, name: a, provisioning: {diskSelector: {macth: system_disk}}"),
       {"6:99: error: unknown key \"macth\": did you mean \"match\"?"}},
      {"{machine: {sysctl: {$patch: delete}}}", {"6:24: warning: unknown key \"sysctl\": did you mean \"sysctls\"?"}},
  });
}

TEST(PatchFields, PatchValidationReportsValuesOfTheWrongType) {
  expect_problems({
      {"{machine: {network: {nameservers: 1.1.1.1}}}", {"6:34: error: nameservers has to be a list, not a string"}},
      {"{machine: {network: {interfaces: {interface: eth1}}}}",
       {"6:34: error: interfaces has to be a list, not a mapping"}},
      {"{machine: {sysctls: [a]}}", {"6:24: error: sysctls has to be a mapping, not a list"}},
      {"{machine: {sysctls: {a: [1]}}}", {"6:34: error: a has to be a single value, not a list"}},
      {"{machine: {kubelet: yes}}", {"6:24: error: kubelet has to be a mapping, not a string"}},
      {"{machine: {features: {kubePrism: {port: \"7445\"}}}}",
       {"6:47: error: port has to be a whole number: leave the quotes out"}},
      {"{machine: {features: {kubePrism: {enabled: 1}}}}",
       {"6:47: error: enabled has to be true or false, not a number"}},
      {"{machine: {network: {interfaces: [{interface: eth1, mtu: many}]}}}",
       {"6:65: error: mtu has to be a whole number, not a string"}},
      {"{machine: {network: {interfaces: [{interface: eth1, vlans: [{vlanId: 70000}]}]}}}",
       {"6:74: error: vlanId has to be from 0 to 65535"}},
      {"{machine: {time: {bootTimeout: 90}}}", {"6:31: error: bootTimeout has to be a duration like 5m"}},
      {"{machine: {files: [{path: /var/a, op: Create}]}}",
       {"6:47: error: op can't be \"Create\": did you mean \"create\"?"}},
      {"{cluster: {network: {cni: {name: calico}}}}", {"6:40: error: name has to be one of custom, flannel, none"}},
      {document("WatchdogTimerConfig, device: /dev/watchdog0, timeout: soon"),
       {"6:87: error: timeout has to be a duration like 5m"}},
      {document("LinkConfig, name: eth1, addresses: [{address: 10.0.0.5}]"),
       {"6:79: error: address has to be an IP address with a prefix length, like 10.0.0.5/24"}},
      {document("NetworkRuleConfig, name: a, portSelector: {protocol: TPC, ports: [80]}"),
       {"6:85: error: protocol can't be \"TPC\": did you mean \"tcp\"?"}},
  });
}

TEST(PatchFields, PatchValidationChecksFieldsAgainstTheConfiguredTalosVersion) {
  const std::string trim = document("FilesystemTrimConfig, interval: 168h");
  expect_with("version: v1.14.1", {{trim, {}}});
  expect_with("version: v1.12.12",
              {{trim, {"6:36: error: FilesystemTrimConfig needs Talos 1.14, but talos.version is v1.12.12"}}});
  expect_with("", {{trim,
                    {"6:36: warning: FilesystemTrimConfig needs Talos 1.14, but a new cluster gets Talos v1.13.12 by "
                     "default: set talos.version to a release that supports this setting"}}});
  expect_with("version: v1.11.6", {{document("LinkConfig, name: eth1"),
                                    {"6:36: error: LinkConfig needs Talos 1.12, but talos.version is v1.11.6"}}});
  expect_with("version: v1.12.12", {{"{cluster: {apiServer: {extraArgs: {a: [b, c]}}}}",
                                     {"6:48: error: a has to be a single value, not a list"}}});
  expect_with("",
              {{"{cluster: {apiServer: {extraArgs: {a: [b, c]}}}}", {}},
               {document("VolumeConfg, name: a"),
                {"6:36: error: Talos has no document of the kind \"VolumeConfg\": did you mean \"VolumeConfig\"?"}}});
  // tbx can't know the keys of a release newer than its table, so it only warns.
  expect_with("version: v1.15.0",
              {{"{machine: {sysctl: {a: b}}}",
                {"5:20: warning: tbx does not know Talos 1.15 yet, and treats it like 1.14: update tbx, or set "
                 "TBX_RELEASES to the path of a newer copy of specs/releases.yaml from the source code of tbx",
                 "6:24: warning: unknown key \"sysctl\": did you mean \"sysctls\"?"}}});
}

TEST(PatchFields, PatchValidationAcceptsTheValueFormsThatTalosAccepts) {
  expect_problems({
      {"{machine: {sysctls: {a: 1, b: true, c: null}, nodeAnnotations: {a/b: 1.10}}}", {}},
      {"{machine: {kubelet: {extraConfig: {anything: [{at: all}]}}}}", {}},
      {"{machine: {install: {wipe: yes, diskSelector: {size: '>= 10GB'}}}}", {}},
      {"{machine: {features: {hostDNS: {enabled: \"true\"}}}}", {}},
      {"{machine: {disks: null, network: {}}}", {}},
      {"{machine: {registries: {config: {r.example.org: {auth: {username: 5}}}}}}", {}},
      {"{cluster: {apiServer: {extraArgs: {v: 4, a: [b, c]}, auditPolicy: {rules: []}}}}", {}},
      {document("LinkAliasConfig, name: net0, selector: {match: 'mac(link.permanent_addr) == \"a\"'}"), {}},
      {document("NetworkRuleConfig, name: a, portSelector: {ports: [80, 90-95], protocol: TCP}"), {}},
      {document("TrustedRootsConfig, name: a, certificates: x"), {}},
      {document("UserVolumeConfig, name: a, $patch: delete"), {}},
  });
}

TEST(PatchFields, PatchValidationAcceptsSecretsWhoseValueIsUnavailable) {
  LoadOptions options;
  options.read_variable = [](const std::string&) { return std::string(unknown_secret); };
  const LoadedSpec loaded = load_keys(
      "patches: [{machine: {acceptedCAs: [{crt: !env A}], nodeLabels: {a: !env B}, nodeTaints: {a: !env C}}}]", {},
      options);
  EXPECT_EQ(problems_of(loaded), Lines{});
}

}  // namespace
}  // namespace tbx::test
