// Tests the adoption of a cluster that tbx did not make: its file, its first plan, and the obstacles.
#include <functional>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/adopt/adoption.h"
#include "engine/adopt/take_over.h"
#include "engine/configs/config_merge.h"
#include "engine/configs/generated_config.h"
#include "specs/base/json_text.h"
#include "specs/load/load.h"
#include "specs/secrets/mask.h"

namespace tbx {
namespace {

/// A cluster with one control plane and two workers, whose VM names and host names already have tbx's form.
struct Found {
  HostState host;
  FoundCluster cluster{.name = "lab", .id = "0123456789abcdef", .nodes = {}, .etcd = {}};

  Found() {
    host.presence = Presence::present;
    host.switch_subnet = "172.28.16.0/20";
    add("lab-cp-01", Role::control_plane);
    add("lab-worker-01", Role::worker);
    add("lab-worker-02", Role::worker);
    cluster.etcd = {.presence = Presence::present, .reason = "", .has_leader = true, .members = {}, .alarms = {}};
    cluster.etcd.members = {{.id = "00000000000000a1", .node = "lab-cp-01", .healthy = true, .leader = true}};
  }

  void add(const std::string& name, Role role) {
    const std::size_t number = host.machines.size() + 1;
    Machine machine;
    machine.name = name;
    machine.id = fmt::format("vm-{}", number);
    machine.bios_guid = fmt::format("bios-{}", number);
    machine.mac = fmt::format("00:15:5d:00:00:{:02}", number);
    machine.power = Power::running;
    machine.cpu_count = 2;
    machine.memory_mib = 4096;
    machine.disk_path = fmt::format("C:\\Virtual Hard Disks\\{}.vhdx", name);
    machine.switch_name = "Default Switch";
    machine.addresses = {fmt::format("172.28.16.{}", 10 + number)};
    host.machines.push_back(machine);
    FoundNode node;
    node.machine = machine;
    node.address = machine.addresses.front();
    node.role = role;
    node.talos.presence = Presence::present;
    node.talos.stage = TalosStage::running;
    node.talos.ready = true;
    node.talos.version = "v1.12.4";
    node.talos.uuid = machine.bios_guid;
    node.talos.hostname = name;
    node.kubernetes_version = "v1.35.0";
    node.disk_gib = 20;
    node.generated = flatten_config(generated_config(role));
    node.running = node.generated;
    node.running["cluster.controlPlane.endpoint"] = json_text("https://172.28.16.11:6443");
    cluster.nodes.push_back(std::move(node));
  }

  FoundNode& node(std::size_t place) { return cluster.nodes[place]; }
  /// Sets a value in the running config of all nodes.
  void set(const std::string& path, const std::string& value) {
    for (FoundNode& each : cluster.nodes) each.running[path] = value;
  }
  /// Acts like `talosctl patch machineconfig` on the nodes with these indexes.
  void patch(const std::vector<std::size_t>& places, const std::vector<std::string>& patches) {
    for (const std::size_t place : places) {
      const std::vector<nlohmann::json>& generated = generated_config(node(place).role);
      std::vector<nlohmann::json> running = generated;
      for (const std::string& text : patches) {
        nlohmann::json masked_patch = nlohmann::json::parse(mask_secrets(text, nullptr));
        merge_config_patch(running, masked_patch);
      }
      node(place).running = flatten_config(running);
      node(place).own_settings = own_settings(generated, running);
    }
  }
};

TEST(Adoption, AdoptGeneratesAClusterFileThatDescribesTheRunningCluster) {
  Found found;
  EXPECT_EQ(file_of(found.cluster),
            "apiVersion: tbx/v1\n"
            "kind: Cluster\n"
            "metadata: {name: lab}\n"
            "spec:\n"
            "  protect: true                # tbx deletes nothing of this cluster\n"
            "  talos: {version: v1.12.4}\n"
            "  kubernetes: {version: v1.35.0}\n"
            "  network: {nodeSubnet: none}  # pods use Flannel and kube-proxy, as Talos installs them\n"
            "  controlPlane: {count: 1, cpus: 2, memory: 4Gi, disk: 20Gi}\n"
            "  workers: {count: 2, cpus: 2, memory: 4Gi, disk: 20Gi}\n");
}

struct Difference {
  const char* what;
  std::function<void(Found&)> change;
  const char* in_file;
};

std::vector<Difference> differences() {
  return {
      {"as Talos generates it", [](Found&) {}, "nodeSubnet: none}"},
      {"Cilium in place of Flannel and kube-proxy",
       [](Found& found) {
         found.set("cluster.network.cni.name", json_text("none"));
         found.set("cluster.proxy.disabled", json_text(true));
       },
       "- cluster: {network: {cni: {name: none}}, proxy: {disabled: true}}"},
      {"secrets and images of its own",
       [](Found& found) {
         found.set("machine.ca.crt", json_text("LS0t"));
         found.set("machine.install.image", json_text("ghcr.io/siderolabs/installer:v1.12.4"));
       },
       "nodeSubnet: none}"},
      {"another network with kube-proxy",
       [](Found& found) { found.set("cluster.network.cni.name", json_text("none")); },
       "- cluster: {network: {cni: {name: none}}}"},
      {"a network that Talos fetches",
       [](Found& found) {
         found.set("cluster.network.cni.name", json_text("custom"));
         found.set("cluster.network.cni.urls", R"(["https://example.com/calico.yaml"])");
       },
       R"(- cluster: {network: {cni: {name: custom, urls: ["https://example.com/calico.yaml"]}}})"},
      {"other ranges for pods", [](Found& found) { found.set("cluster.network.podSubnets", R"(["10.1.0.0/16"])"); },
       "nodeSubnet: none, podSubnet: \"10.1.0.0/16\""},
      {"a switch of its own",
       [](Found& found) {
         for (FoundNode& node : found.cluster.nodes) node.machine.switch_name = "LAB: 2";
         for (Machine& machine : found.host.machines) machine.switch_name = "LAB: 2";
       },
       "hyperv: {switch: \"LAB: 2\"}"},
      {"host names that Talos generated",
       [](Found& found) {
         found.node(0).talos.hostname = found.cluster.etcd.members[0].node = "talos-4xk-9fz";
         found.node(1).talos.hostname = "talos-7tr-1ab";
       },
       "nodeSubnet: none}"},
      {"a worker that was removed",
       [](Found& found) {
         found.cluster.nodes.erase(found.cluster.nodes.begin() + 1);
         found.host.machines.erase(found.host.machines.begin() + 1);
       },
       "workers: {nodes: [2], "},
  };
}

TEST(Adoption, TheFirstPlanAfterAdoptionRestartsAndRemovesNothing) {
  for (const Difference& row : differences()) {
    Found found;
    row.change(found);
    const Adoption adoption = adoption_of(found.cluster, found.host);
    EXPECT_NE(adoption.file.find(row.in_file), std::string::npos) << row.what << "\n" << adoption.file;
    EXPECT_EQ(adoption.obstacles, std::vector<Refusal>{}) << row.what;
    ASSERT_TRUE(adoption.first_plan) << row.what;
    EXPECT_TRUE(adoption.first_plan->refused.empty() && adoption.first_plan->complete()) << row.what;
    for (const Action& action : adoption.first_plan->actions) {
      EXPECT_LE(action.impact, Impact::in_place) << row.what << ": " << id_of(action);
      EXPECT_TRUE(std::holds_alternative<ApplyConfig>(action.op)) << row.what << ": " << id_of(action);
    }
  }
}

TEST(Adoption, AdoptLeavesChangesThatRestartANodeToTheFirstApply) {
  Found found;
  EXPECT_TRUE(is_part_of_adoption(adoption_of(found.cluster, found.host).first_plan.value()));
  found.host.machines[1].unfit_settings = {MachineSetting::dynamic_memory};
  EXPECT_FALSE(is_part_of_adoption(adoption_of(found.cluster, found.host).first_plan.value()));
}

TEST(Adoption, AdoptWritesSettingsThatNodesShareAsPatches) {
  const std::string mirror = R"({"machine": {"registries": {"mirrors": {"docker.io": {"endpoints": ["http://m"]}}}}})";
  Found found;
  found.patch({0}, {mirror, R"({"cluster": {"allowSchedulingOnControlPlanes": true}})",
                    R"({"machine": {"nodeLabels": {"node.kubernetes.io/exclude-from-external-load-balancers":
                                                   {"$patch": "delete"}}}})"});
  found.patch({1, 2}, {mirror, R"({"machine": {"nodeLabels": {"fast": "yes"}}})",
                       R"({"apiVersion": "v1alpha1", "kind": "KmsgLogConfig", "name": "log", "url": "udp://log:5"})"});
  const Adoption adoption = adoption_of(found.cluster, found.host);
  EXPECT_EQ(adoption.obstacles, std::vector<Refusal>{});
  EXPECT_EQ(adoption.file.substr(adoption.file.find("  controlPlane:")), R"(  controlPlane:
    count: 1
    cpus: 2
    memory: 4Gi
    disk: 20Gi
    patches:
      - cluster: {allowSchedulingOnControlPlanes: true}
      - machine: {nodeLabels: {"node.kubernetes.io/exclude-from-external-load-balancers": {"$patch": delete}}}
  workers:
    count: 2
    cpus: 2
    memory: 4Gi
    disk: 20Gi
    patches:
      - machine: {nodeLabels: {fast: "yes"}}
      - {apiVersion: "v1alpha1", kind: KmsgLogConfig, name: log, url: "udp://log:5"}
  patches:
    - machine: {registries: {mirrors: {"docker.io": {endpoints: ["http://m"]}}}}
)");
}

TEST(Adoption, AdoptKeepsASettingThatOverridesATbxDefault) {
  Found found;
  found.patch({0, 1, 2}, {R"({"machine": {"time": {"bootTimeout": "5m0s"}}})"});
  const Adoption adoption = adoption_of(found.cluster, found.host);
  EXPECT_TRUE(adoption.file.ends_with("    - machine: {time: {bootTimeout: \"5m0s\"}}\n")) << adoption.file;
}

TEST(Adoption, AdoptIsBlockedBySettingsThatMayHoldASecretAndDoesNotWriteThem) {
  for (const char* patch : {
           R"({"machine": {"registries": {"config": {"r.io": {"auth": {"username": "ann", "password": "hush"}}}}}})",
           R"({"machine": {"files": [{"path": "/var/key", "op": "create", "content": "hush"}]}})",
           R"({"machine": {"env": {"ACCESS": "hush"}}})",
           R"({"cluster": {"inlineManifests": [{"name": "login", "contents": "hush"}]}})",
           R"({"cluster": {"extraManifests": ["https://ann:hush@example.com/a.yaml"]}})",
       }) {
    Found found;
    found.patch({0, 1, 2}, {patch});
    const Adoption adoption = adoption_of(found.cluster, found.host);
    EXPECT_EQ(adoption.file, file_of(found.cluster)) << patch;
    ASSERT_EQ(adoption.obstacles.size(), 1U) << patch;
    EXPECT_EQ(adoption.obstacles[0].rule, "settings");
  }
}

TEST(Adoption, AdoptIsBlockedByASettingThatOnlyOneNodeOfAPoolHas) {
  Found found;
  found.patch({1}, {R"({"machine": {"nodeLabels": {"fast": "yes"}}})"});
  const Adoption adoption = adoption_of(found.cluster, found.host);
  EXPECT_EQ(adoption.file, file_of(found.cluster));
  ASSERT_EQ(adoption.obstacles.size(), 1U);
  EXPECT_NE(adoption.obstacles[0].reason.find("machine.nodeLabels.fast of lab-worker-01. "), std::string::npos);
}

TEST(Adoption, AdoptedNodesKeepTheNumberInTheirVmNameOrGetAFreeOne) {
  const std::vector<std::pair<std::vector<std::string>, std::vector<std::string>>> rows{
      {{"lab-worker-01", "lab-worker-04"}, {"lab-worker-01", "lab-worker-04"}},
      {{"k8s-worker-a", "K8S Worker B"}, {"lab-worker-01", "lab-worker-02"}},
      {{"node 2", "node2", "other"}, {"lab-worker-02", "lab-worker-01", "lab-worker-03"}},
      {{"a-1", "lab-worker-01"}, {"lab-worker-02", "lab-worker-01"}},
      {{"lab-2026", "w007"}, {"lab-worker-01", "lab-worker-07"}},
  };
  for (const auto& [machines, names] : rows) {
    Found found;
    found.cluster.nodes.resize(1);
    for (const std::string& machine : machines) found.add(machine, Role::worker);
    const std::vector<std::string> all = names_by_tbx(found.cluster);
    EXPECT_EQ(std::vector(all.begin() + 1, all.end()), names);
  }
}

struct Obstacle {
  const char* rule;
  const char* way_out;
  std::function<void(Found&)> change;
};

std::vector<Obstacle> obstacles_with_ways_out() {
  return {
      {"name-taken", "tbx list shows it",
       [](Found& found) {
         found.host.machines.push_back(found.host.machines[0]);
         found.host.machines.back().mark.cluster = "lab";
         found.host.machines.back().mark.cluster_id = "another";
       }},
      {"silent-vm", "start it, and wait until its Talos answers",
       [](Found& found) { found.host.machines.emplace_back().name = "lab-worker-03"; }},
      {"checkpoint", "Remove-VMSnapshot -VMName lab-cp-01",
       [](Found& found) { found.node(0).machine.disk_path = "C:\\lab-cp-01_0.avhdx"; }},
      {"pod-network", "the same cluster.network.cni",
       [](Found& found) {
         found.add("lab-cp-02", Role::control_plane);
         found.node(3).running["cluster.network.cni.name"] = json_text("none");
       }},
      {"name", "change cluster.clusterName", [](Found& found) { found.cluster.name = "My Lab"; }},
      {"etcd", "Start all control planes", [](Found& found) { found.cluster.etcd = {}; }},
      {"etcd", "start all control planes", [](Found& found) { found.cluster.etcd.has_leader = false; }},
      {"etcd", "talosctl etcd members", [](Found& found) { found.cluster.etcd.lists_agree = false; }},
      {"etcd-alarm", "talosctl etcd defrag", [](Found& found) { found.cluster.etcd.alarms = {"NOSPACE"}; }},
      {"etcd-member", "talosctl service etcd", [](Found& found) { found.cluster.etcd.members[0].healthy = false; }},
      {"etcd-member", "wait until", [](Found& found) { found.cluster.etcd.members[0].learner = true; }},
      {"etcd-member", "remove the member with the command above",
       [](Found& found) {
         found.cluster.etcd.members.push_back({.id = "00000000000000a2", .node = "talos-old", .healthy = false});
       }},
      {"talos-version", "upgrade it first",
       [](Found& found) {
         for (FoundNode& node : found.cluster.nodes) node.talos.version = "v1.9.5";
       }},
      {"versions", "finish the upgrade", [](Found& found) { found.node(2).kubernetes_version = "v1.34.1"; }},
      {"schematic", "talosctl upgrade --image",
       [](Found& found) { found.node(2).talos.schematic = std::string(64, 'a'); }},
      {"omni", "Keep the cluster in Omni",
       [](Found& found) { found.node(0).running["SideroLinkConfig.apiUrl"] = json_text("grpc://omni"); }},
      {"config", "update tbx", [](Found& found) { found.node(0).running.erase("cluster.controlPlane.endpoint"); }},
      {"discovery", "set cluster.discovery.enabled to true",
       [](Found& found) { found.set("cluster.discovery.enabled", json_text(false)); }},
      {"identity", "remove the copy",
       [](Found& found) {
         found.host.machines.push_back(found.host.machines[0]);
         found.host.machines.back().id = "vm-copy";
       }},
      {"switch", "use the same switch", [](Found& found) { found.node(2).machine.switch_name = "LAB"; }},
      {"sizes", "give them the same size", [](Found& found) { found.node(2).disk_gib = 40; }},
      {"sizes", "run tbx adopt again", [](Found& found) { found.node(0).disk_gib = 0; }},
      {"settings", "machine.network.nameservers of lab-worker-01",
       [](Found& found) { found.node(1).running["machine.network.nameservers"] = R"(["192.168.1.1"])"; }},
  };
}

TEST(Adoption, EachObstacleToAdoptionComesWithAdviceOnRemovingIt) {
  for (const Obstacle& row : obstacles_with_ways_out()) {
    Found found;
    row.change(found);
    const std::vector<Refusal> obstacles = adoption_of(found.cluster, found.host).obstacles;
    const bool is_there = std::ranges::any_of(obstacles, [&](const Refusal& each) {
      return each.rule == row.rule && each.reason.find(row.way_out) != std::string::npos;
    });
    EXPECT_TRUE(is_there) << row.rule << ": " << (obstacles.empty() ? "none" : obstacles.front().reason);
  }
}

ClusterSpec file_for(const FoundCluster& cluster) {
  return *load_cluster_spec(file_of(cluster), {"cluster.yaml"}).spec;
}

TEST(Adoption, AnInterruptedAdoptionMarksOnlyTheRemainingVms) {
  Found found;
  found.node(0).talos.hostname = "talos-4xk-9fz";
  const ClusterSpec wanted = file_for(found.cluster);
  const std::vector<AdoptMachine> adoptions = adoptions_of(found.cluster, wanted);
  EXPECT_EQ(adoptions.at(0).mark->host_name, "talos-4xk-9fz");
  EXPECT_EQ(adoptions.at(1).mark->host_name, "") << "called like its VM";
  Observed seen;
  seen.host = found.host;
  for (std::size_t done = 0; done <= adoptions.size(); ++done) {
    const Plan plan = make_adoption_plan(adoptions, wanted, seen);
    EXPECT_EQ(plan.actions.size(), adoptions.size() - done);
    EXPECT_TRUE(plan.refused.empty() && plan.complete());
    if (done < adoptions.size()) seen.host.machines[done].mark = *adoptions[done].mark;
  }
  EXPECT_EQ(make_release_plan(wanted, seen).actions.size(), 3U);
}

TEST(Adoption, AdoptUndoIsRefusedWhileTheClusterHasAVmThatTbxMade) {
  Found found;
  const ClusterSpec wanted = file_for(found.cluster);
  Observed seen;
  seen.host = found.host;
  for (const AdoptMachine& op : adoptions_of(found.cluster, wanted)) {
    std::ranges::find(seen.host.machines, op.machine_id, &Machine::id)->mark = *op.mark;
  }
  Machine made = seen.host.machines[2];
  made.name = made.id = made.mark.node = "lab-worker-03";
  made.mark.adopted_disk = "";
  seen.host.machines.push_back(made);
  const Plan plan = make_release_plan(wanted, seen);
  ASSERT_EQ(plan.refused.size(), 1U);
  EXPECT_NE(plan.refused[0].reason.find("tbx made the VM lab-worker-03 after"), std::string::npos);
  EXPECT_EQ(plan.blocked.size(), plan.actions.size()) << "nothing is given back by halves";
}

}  // namespace
}  // namespace tbx
