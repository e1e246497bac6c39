// What of a machine-config patch is refused or warned of when the file is read, with the key to use instead.
#include <gtest/gtest.h>

#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

struct Case {
  const char* keys;
  Lines problems;
};

void expect_problems(const std::vector<Case>& cases) {
  for (const Case& one : cases) EXPECT_EQ(problems_in(one.keys), one.problems) << one.keys;
}

TEST(PatchRules, TakeSubnetsOnlyWhereTheyAreTheClustersOwn) {
  const std::string pods =
      "error: podSubnets can't be set in a patch. Remove it here, and set one IPv4 range with network: {podSubnet: …} "
      "below spec";
  const std::string services =
      "error: serviceSubnets can't be set in a patch. Remove it here, and set one IPv4 range with network: "
      "{serviceSubnet: …} below spec";
  expect_problems({
      {"patches: [{cluster: {network: {podSubnets: [10.244.0.0/16]}}}]", {}},
      {"patches: [{cluster: {network: {serviceSubnets: [10.96.0.0/12]}}}]", {}},
      {"patches: [{cluster: {network: {podSubnets: [10.8.0.0/16]}}}]\nnetwork: {podSubnet: 10.8.0.0/16}", {}},
      {"controlPlane: {patches: [{cluster: {network: {podSubnets: [10.244.0.0/16]}}}]}", {}},
      {"patches: [{cluster: {network: {podSubnets: [10.8.0.0/16]}}}]", {"5:34: " + pods}},
      {"patches: [{cluster: {network: {serviceSubnets: [10.9.0.0/16]}}}]", {"5:34: " + services}},
      {"patches: [{cluster: {network: {podSubnets: [10.244.0.0/16]}}}]\nnetwork: {podSubnet: 10.8.0.0/16}",
       {"5:34: " + pods}},
      {"patches: [{cluster: {network: {podSubnets: [10.244.0.0/16, \"fd00::/64\"]}}}]", {"5:34: " + pods}},
      {"patches: [{cluster: {network: {podSubnets: []}}}]", {"5:34: " + pods}},
      {"patches: [{cluster: {network: {podSubnets: 10.244.0.0/16}}}]", {"5:34: " + pods}},
      {"patches: [{cluster: {network: {podSubnets: {$patch: delete}}}}]", {"5:34: " + pods}},
      {"workers: {patches: [{cluster: {network: {podSubnets: [10.9.0.0/16]}}}]}", {"5:44: " + pods}},
  });
  EXPECT_EQ(problems_in("patches: [p.yaml]", {{"p.yaml", "cluster:\n  network:\n    podSubnets: [10.8.0.0/16]\n"}}),
            Lines{"p.yaml:3:5: " + pods});
}

TEST(PatchRules, LeaveToTbxWhatItReachesNodesBy) {
  const std::string type =
      "error: tbx sets machine.type itself, depending on whether the node is in controlPlane or workers: remove it "
      "from the patch";
  expect_problems({
      {"workers: {patches: [{machine: {type: worker}}]}", {}},
      {"controlPlane: {patches: [{machine: {type: controlplane}}]}", {}},
      {"patches: [{machine: {type: worker}}]", {"5:24: " + type}},
      {"workers: {patches: [{machine: {type: controlplane}}]}", {"5:34: " + type}},
      {"patches: [{machine: {ca: {crt: a, key: b}}}]",
       {"5:24: error: this key would replace the cluster's Talos CA, and tbx could no longer reach the nodes: remove "
        "it"}},
      {"patches: [{cluster: {ca: {crt: a, key: b}}}]",
       {"5:24: error: this key would replace the cluster's Kubernetes CA, and tbx could no longer reach the API: "
        "remove it"}},
      {"patches: [{machine: {kubelet: {extraArgs: {hostname-override: a}}}}]",
       {"5:46: error: tbx sets the host name, which has to be the VM's name: leave this out"}},
      {"patches: [{kind: DHCPv4Config, name: eth1}]",
       {"5:14: error: a document with a kind also needs apiVersion: v1alpha1"}},
      {"patches: [{cluster: {id: a}}]",
       {"5:24: error: tbx sets the cluster's ID itself, to tell clusters apart: leave this out"}},
  });
}

TEST(PatchRules, DeleteOnlyWhatTalosCanDeleteAndTbxDoesNotNeed) {
  const std::string own =
      "error: this patch deletes a section in which tbx has settings of its own, such as the node's address: delete "
      "only the keys that you added";
  expect_problems({
      {"patches: [{cluster: {apiServer: {admissionControl: {$patch: delete}}}}]", {}},
      {"patches: [{machine: {sysctls: {$patch: delete}}}]", {}},
      {"patches: [{machine: {network: {interfaces: [{interface: eth1, $patch: delete}]}}}]", {}},
      {"patches: [{apiVersion: v1alpha1, kind: UserVolumeConfig, name: a, $patch: delete}]", {}},
      {"patches: [{machine: {sysctls: {$patch: remove}}}]", {"5:34: error: Talos supports only $patch: delete"}},
      {"patches: [{machine: {network: {$patch: delete}}}]", {"5:24: " + own}},
      {"patches: [{machine: {network: {interfaces: {$patch: delete}}}}]", {"5:34: " + own}},
      {"patches: [{cluster: {$patch: delete}}]", {"5:14: " + own}},
      {"patches: [{cluster: {etcd: {$patch: delete}}}]", {"5:24: " + own}},
      {"patches: [{machine: {network: {interfaces: [{deviceSelector: {driver: e1000}, $patch: delete}]}}}]",
       {"5:47: error: Talos can't tell which item to delete: add a key that identifies it, like interface: eth1"}},
      {"patches: [{machine: {network: {interfaces: [{interface: eth1, addresses: {$patch: delete}}]}}}]",
       {"5:65: error: a patch can't delete a key inside a list item: delete the whole item, then add it again without "
        "that key"}},
  });
}

TEST(PatchRules, WarnOfOneAddressForSeveralNodes) {
  const auto warning = [](int count, const std::string& address) {
    return "warning: " + std::to_string(count) + " nodes would get the same address, " + address +
           ": put the patch into a pool with one node, or select the network card by deviceSelector.hardwareAddr";
  };
  const std::string cards = "patches: [{machine: {network: {interfaces: [{";
  const std::string two = "workers: {count: 2}\n";
  const auto expect = [&](const std::string& keys, const Lines& problems) {
    EXPECT_EQ(problems_in(keys), problems) << keys;
  };
  expect("workers: {count: 2, " + cards + "interface: eth1, addresses: [192.168.50.5/24]}]}}}]}",
         {"5:97: " + warning(2, "192.168.50.5/24")});
  expect("workers: {count: 1, " + cards + "interface: eth1, addresses: [192.168.50.5/24]}]}}}]}", {});
  expect("workers: {nodes: [1, 4, 7], " + cards + "interface: eth1, addresses: [10.1.0.5/24]}]}}}]}",
         {"5:105: " + warning(3, "10.1.0.5/24")});
  expect(two + cards + "interface: eth1, cidr: 10.1.0.5/24}]}}}]", {"6:65: " + warning(3, "10.1.0.5/24")});
  expect(two + cards + "interface: eth1, vlans: [{vlanId: 5, addresses: [10.1.0.5/24]}]}]}}}]",
         {"6:97: " + warning(3, "10.1.0.5/24")});
  expect("controlPlane: {count: 3, " + cards + "deviceSelector: {driver: a}, addresses: [10.1.0.5/24]}]}}}]}",
         {"5:114: " + warning(3, "10.1.0.5/24")});
  expect(two + "patches: [{apiVersion: v1alpha1, kind: LinkConfig, name: eth1, addresses: [{address: 10.1.0.5/24}]}]",
         {"6:78: " + warning(3, "10.1.0.5/24")});
  expect(two + "patches: [{apiVersion: v1alpha1, kind: VLANConfig, name: v5, addresses: [{address: 10.1.0.5/24}]}]",
         {"6:76: " + warning(3, "10.1.0.5/24")});
  expect(two + cards + "deviceSelector: {hardwareAddr: \"02:00:00:00:00:01\"}, addresses: [10.1.0.5/24]}]}}}]", {});
  expect(two + cards + "interface: lo, addresses: [10.1.0.5/32]}]}}}]", {});
  expect(two + cards + "interface: dummy0, dummy: true, addresses: [10.1.0.5/32]}]}}}]", {});
  expect(two + cards + "interface: eth1, dhcp: true, vip: {ip: 10.1.0.5}}]}}}]", {});
  expect(two + "patches: [{machine: {kubelet: {extraArgs: {node-ip: 10.1.0.5}}}}]",
         {"6:46: " + warning(3, "10.1.0.5")});
  expect(two + cards + "interface: wg0, wireguard: {privateKey: a}}]}}}]",
         {"6:76: warning: 3 nodes would share this private key, and WireGuard would take them for a single peer: put "
          "the patch into a pool with one node"});
  expect("workers: [{name: a, count: 1, " + cards +
             "interface: eth1, addresses: [10.1.0.5/24]}]}}}]}, {name: b, count: 1}]",
         {});
}

}  // namespace
}  // namespace tbx::test
