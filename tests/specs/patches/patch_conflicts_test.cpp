// Tests conflicts between the documents of newer Talos releases and the older layout, which tbx and patches write.
#include <gtest/gtest.h>

#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

struct Case {
  std::string patches;
  std::string message;
};

std::string document(const std::string& keys) { return "{apiVersion: v1alpha1, kind: " + keys + "}"; }

TEST(PatchConflicts, AConflictingPatchDocumentNamesTheEquivalentLegacyField) {
  for (const Case& one : std::vector<Case>{
           {document("KubeletConfig, config: {maxPods: 200}"),
            "accept KubeletConfig together with machine.kubelet, which tbx sets"},
           {document("KubeNetworkConfig"), "accept KubeNetworkConfig together with cluster.network, which tbx sets"},
           {document("KubeAPIServerConfig"),
            "accept KubeAPIServerConfig together with cluster.apiServer, which tbx sets"},
           {document("DiscoveryServiceConfig, name: a, endpoint: https://a.b"),
            "together with cluster.discovery, which tbx sets"},
           {document("KubePrismConfig, port: 7445"), "together with machine.features.kubePrism, which tbx sets"},
           {document("KubeNodeConfig, labels: {a: b}"), "together with machine.kubelet.nodeIP, which tbx sets"},
           {document("UnattendedInstallConfig"), "together with machine.install, which tbx sets"},
           {document("ResolverConfig, hostDNS: {enabled: true}"),
            "together with machine.features.hostDNS, which tbx sets"},
           {document("KubeSpanConfig, enabled: true") + ", {machine: {network: {kubespan: {enabled: true}}}}",
            "together with machine.network.kubespan, which another patch sets"},
           {document("ResolverConfig, nameservers: [{address: 1.1.1.1}]") +
                ", {machine: {network: {nameservers: [9.9.9.9]}}}",
            "together with machine.network.nameservers, which another patch sets"},
           {document("ResolverConfig, nameservers: [{address: 1.1.1.1}]"), ""},
           {document("KubeSpanConfig, enabled: true"), ""},
           {document("KubeCoreDNSConfig, image: a"), ""},
           {document("KubePrismConfig, port: 7445") + ", {machine: {features: {kubePrism: {$patch: delete}}}}", ""},
           {document("KubeletConfig, $patch: delete"), ""},
       }) {
    const Lines problems = problems_in("talos: {version: v1.14.1}\npatches: [" + one.patches + "]");
    if (one.message.empty()) {
      EXPECT_EQ(problems, Lines{}) << one.patches;
    } else {
      ASSERT_EQ(problems.size(), 1U) << one.patches;
      EXPECT_NE(problems.front().find(one.message), std::string::npos) << problems.front();
    }
  }
}

TEST(PatchConflicts, PatchesOfDifferentPoolsDoNotConflict) {
  const std::string kubespan = "{machine: {network: {kubespan: {enabled: true}}}}";
  const std::string keys = "talos: {version: v1.14.1}\ncontrolPlane: {patches: [" + kubespan + "]}\n";
  EXPECT_EQ(problems_in(keys + "workers: {patches: [" + document("KubeSpanConfig, enabled: true") + "]}"), Lines{});
}

}  // namespace
}  // namespace tbx::test
