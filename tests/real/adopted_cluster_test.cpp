// A cluster that was made without tbx, by Hyper-V's cmdlets and the real talosctl and helm, as people's scripts do it.
// Only its talosconfig is kept. tbx takes it over, and manages it to its end.
#include <chrono>
#include <filesystem>
#include <thread>

#include "providers/support/tools/local_tools.h"
#include "specs/versions/versions.h"
#include "tests/real/support/whole_stack.h"
#include "tests/support/fakes/downloads/boot_images.h"
#include "tests/support/lab/lab.h"
#include "tests/support/texts/words.h"

namespace tbx::test {
namespace {

class WholeStackAdoption : public WholeStack {
 protected:
  static constexpr const char* file = "old/cluster.yaml";

  /// Scripts repeat each command until the node is ready for it. Returns what the command printed.
  static std::string repeat(const std::string& tool, const std::string& line) {
    std::string failure;
    for (int tries = 0; tries < 60 && !HasFailure(); ++tries) {
      const auto output = LocalTools().run({.tool = tool, .arguments = words_of(line), .deadline_seconds = 60});
      if (output && output->exit_code == 0) return output->out;
      failure = output ? output->err : output.error().message;
      std::this_thread::sleep_for(std::chrono::seconds(1));
    }
    ADD_FAILURE() << tool << " " << line << ": " << failure;
    return "";
  }
  static void talosctl(const std::string& line) { repeat("talosctl", "--talosconfig _out/talosconfig " + line); }
  static std::string kubectl(const std::string& line) {
    return repeat("kubectl", "--kubeconfig _out/kubeconfig " + line);
  }

  /// Returns the address that DHCP gave the VM.
  std::string start_vm(const std::string& name) {
    host().control({"script-machine", name, R"(C:\iso\)" + default_talos_version() + "-amd64.iso"});
    return nlohmann::json::parse(read(host().state_file())).at("leases").at(started_++).at("ip");
  }

  /// Makes a cluster as a user's script would. `options` go to talosctl gen config.
  void make_cluster(const std::string& control_plane_vm, const std::string& worker_vm, const std::string& options) {
    const std::string control_plane = start_vm(control_plane_vm);
    const std::string worker = start_vm(worker_vm);
    repeat("talosctl", "gen config old https://" + control_plane + ":6443 --output-dir _out " + options);
    repeat("talosctl", "apply-config --insecure --file _out/controlplane.yaml --nodes " + control_plane);
    repeat("talosctl", "apply-config --insecure --file _out/worker.yaml --nodes " + worker);
    talosctl("config endpoint " + control_plane);
    talosctl("config node " + control_plane);
    talosctl("bootstrap");
    talosctl("kubeconfig _out/kubeconfig");
    std::filesystem::remove("_out/controlplane.yaml");
    std::filesystem::remove("_out/worker.yaml");
  }

  static void await_two_nodes() {
    kubectl("get nodes --output jsonpath={.items[1].metadata.name}");
    kubectl("wait nodes --all --for condition=Ready");
  }

  static void apply() {
    tbx(0, std::string("apply --yes ") + file);
    tbx(0, std::string("plan --detailed-exitcode ") + file);
  }
  static void edit(const std::string& from, const std::string& to) { write(file, replaced(read(file), from, to)); }

  /// Adopts the cluster. Expects an empty plan, and that the nodes keep their names and don't restart.
  static void adopt() {
    const std::string nodes = "get nodes --output jsonpath={.items[*].metadata.name}{.items[*].status.nodeInfo.bootID}";
    const std::string before = kubectl(nodes);
    tbx(0, "adopt --yes");
    tbx(0, std::string("plan --detailed-exitcode ") + file);
    EXPECT_EQ(kubectl(nodes), before);
  }

  void grow_upgrade_shrink_and_destroy() const {
    const std::string old_release = "v1.13.0";  // talosctl installs its own release
    put_boot_images(host().drive() / "iso", old_release + "-amd64");
    edit("  protect: true", "  hyperv: {isoPath: 'C:\\iso'}\n  protect: false");
    tbx(0, std::string("scale ") + file + " worker=2");
    apply();
    EXPECT_TRUE(contains(kubectl("get nodes"), "old-worker-02"));

    edit(old_release, default_talos_version());
    apply();
    EXPECT_FALSE(contains(kubectl("get nodes --output wide"), old_release));

    tbx(0, std::string("remove --yes ") + file + " old-worker-01");
    apply();
    tbx(0, std::string("destroy --yes ") + file);
    EXPECT_TRUE(nlohmann::json::parse(read(host().state_file())).at("machines").empty());
    EXPECT_TRUE(exists("_out/talosconfig")) << "it belongs to the scripts";
  }

 private:
  std::size_t started_ = 0;  ///< the number of VMs started so far
};

TEST_F(WholeStackAdoption, AClusterWithFlannelGeneratedHostNamesAndARegistryMirrorIsAdopted) {
  write("own.yaml", "machine: {registries: {mirrors: {docker.io: {endpoints: ['http://mirror']}}}}\n");
  make_cluster("old-cp-01", "old-worker-01", "--config-patch @own.yaml");
  await_two_nodes();
  adopt();
  EXPECT_TRUE(
      contains(read(file), R"(- machine: {registries: {mirrors: {"docker.io": {endpoints: ["http://mirror"]}}}})"));
  grow_upgrade_shrink_and_destroy();
}

TEST_F(WholeStackAdoption, AdoptingAClusterWithCiliumLeavesItsHelmReleasesAlone) {
  write("cilium.yaml", "cluster: {network: {cni: {name: none}}, proxy: {disabled: true}}\n");
  make_cluster("master", "k8s-worker-a", "--config-patch @cilium.yaml");
  const std::string helm = "--kubeconfig _out/kubeconfig ";
  repeat("helm", helm + "install cilium charts/cilium --namespace kube-system");
  repeat(
      "helm",
      helm + "install traefik charts/traefik --namespace traefik --create-namespace --set service.spec.type=NodePort");
  write("route.yaml", "{apiVersion: traefik.io/v1alpha1, kind: IngressRoute, metadata: {name: shop}, spec: {}}\n");
  kubectl("apply --filename route.yaml");
  await_two_nodes();
  const auto installed = [&] {
    return repeat("helm", helm + "list --all-namespaces") +
           kubectl("get ingressroutes,services --all-namespaces --output yaml");
  };
  const std::string before = installed();
  adopt();
  EXPECT_EQ(installed(), before);
  grow_upgrade_shrink_and_destroy();
}

}  // namespace
}  // namespace tbx::test
