#include "tests/support/fakes/helm_stage.h"

#include "providers/sim/systems/sim_credentials.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"

namespace tbx::test {

namespace {

constexpr const char* web_manifest = R"(---
apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data: {greeting: hello}
)";

}  // namespace

HelmStage::HelmStage() {
  EXPECT_TRUE(sim::write_secrets(credentials()));
  EXPECT_TRUE(write_private_file(credentials() / "kubeconfig", "clusters: []\n"));
  found.credentials = CredentialReader(credentials()).observe();
  found.host.presence = found.etcd.presence = Presence::present;
  Machine machine;
  machine.name = "demo-cp-01";
  machine.power = Power::running;
  machine.dhcp_address = port.address();
  machine.mark.cluster = "demo";
  machine.mark.cluster_id = found.credentials.cluster_id;
  found.host.machines = {machine};
  spec.name = "demo";
  NodeSpec node;
  node.name = "demo-cp-01";
  node.role = Role::control_plane;
  spec.nodes = {node};
  AddonSpec web;
  web.name = "web";
  web.chart = "web";
  web.repo = "https://charts.example.org";
  web.version = "1.2.0";
  web.namespace_name = "web";
  web.values = R"({"adminPassword":"hunter2","replicas":1})";
  web.ready = {{"Deployment", "web", "web"}};
  spec.addons = {web};
  tools.cluster_id = found.credentials.cluster_id;
  tools.manifest = web_manifest;
}

}  // namespace tbx::test
