// Compares the rules' exact answers for each guarded op with judgements.txt, changing one fact at a time. The file
// omits changes that leave the answer as it is. TBX_ACCEPT=1 rewrites the file; read the diff afterwards.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/rules/policy.h"
#include "specs/base/plain_text.h"
#include "tests/support/places.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

constexpr const char* third = "demo-cp-03";
constexpr const char* worker = "demo-worker-01";

/// Changes one fact of a cluster that matches its file. `node` is the op's node.
struct Change {
  const char* name;
  void (*make)(Observed& found, const std::string& node);
};

// If the node has no machine, the change goes to a dummy.

Machine& machine(Observed& found, const std::string& node) {
  static Machine none;
  const auto place = std::ranges::find(found.host.machines, node, &Machine::name);
  return place == found.host.machines.end() ? none = {} : *place;
}

Disk& disk(Observed& found, const std::string& node) {
  static Disk none;
  const auto place = std::ranges::find(found.host.disks, node, &Disk::node);
  return place == found.host.disks.end() ? none = {} : *place;
}

EtcdMember& member(Observed& found, const std::string& node) {
  static EtcdMember none;
  const auto place = std::ranges::find(found.etcd.members, node, &EtcdMember::node);
  return place == found.etcd.members.end() ? none = {} : *place;
}

std::vector<Change> changes_of_the_machine() {
  return {
      {"the host is unknown", [](Observed& found, const std::string&) { found.host.presence = Presence::unknown; }},
      {"its VM is gone",
       [](Observed& found, const std::string& node) {
         std::erase_if(found.host.machines, [&](const Machine& each) { return each.name == node; });
         disk(found, node).attached_to.clear();
       }},
      {"all VMs are gone", [](Observed& found, const std::string&) { found.host.machines.clear(); }},
      {"its VM is off", [](Observed& found, const std::string& node) { machine(found, node).power = Power::off; }},
      {"its VM has another ID", [](Observed& found, const std::string& node) { machine(found, node).id = "vm-9"; }},
      {"its VM has no mark", [](Observed& found, const std::string& node) { machine(found, node).mark = {}; }},
      {"its VM has the mark of another node",
       [](Observed& found, const std::string& node) { machine(found, node).mark.node = "demo-cp-07"; }},
      {"its VM has another name",
       [](Observed& found, const std::string& node) {
         machine(found, node).name = "old";
         std::ranges::sort(found.host.machines, {}, &Machine::name);
       }},
      {"its VM is gone, and a copy has another name",
       [](Observed& found, const std::string& node) {
         machine(found, node).name = "old";
         std::ranges::sort(found.host.machines, {}, &Machine::name);
         disk(found, node).attached_to.clear();
       }},
      {"its VM has another UUID",
       [](Observed& found, const std::string& node) { machine(found, node).bios_guid = "x"; }},
      {"its VM's mark protects it",
       [](Observed& found, const std::string& node) { machine(found, node).mark.is_protected = true; }},
      {"its VM tells no UUID", [](Observed& found, const std::string& node) { machine(found, node).bios_guid = ""; }},
      {"its VM is there twice",
       [](Observed& found, const std::string& node) {
         Machine copy = machine(found, node);
         copy.id = "vm-copy";
         found.host.machines.push_back(copy);
         std::ranges::sort(found.host.machines, {}, &Machine::name);
       }},
      {"somebody's VM has its name",
       [](Observed& found, const std::string& node) { test::add_foreign_machine(found, node); }},
      {"somebody's VM has its MAC",
       [](Observed& found, const std::string& node) {
         Machine other = machine(found, node);
         other.name = other.id = "zz";
         other.mark = {};
         found.host.machines.push_back(other);
       }},
  };
}

std::vector<Change> changes_of_disks_and_the_host() {
  return {
      {"its disk is gone",
       [](Observed& found, const std::string& node) {
         std::erase_if(found.host.disks, [&](const Disk& each) { return each.node == node; });
       }},
      {"its disk has no mark", [](Observed& found, const std::string& node) { disk(found, node).mark = {}; }},
      {"its disk has the mark of another node",
       [](Observed& found, const std::string& node) { disk(found, node).mark.node = "demo-cp-07"; }},
      {"its disk has the mark of another cluster",
       [](Observed& found, const std::string& node) { disk(found, node).mark.cluster = "other"; }},
      {"its disk's mark protects it",
       [](Observed& found, const std::string& node) { disk(found, node).mark.is_protected = true; }},
      {"its disk was never started",
       [](Observed& found, const std::string& node) { disk(found, node).was_booted = false; }},
      {"its disk can't be read", [](Observed& found, const std::string& node) { disk(found, node).size_gib = 0; }},
      {"its disk has a checkpoint",
       [](Observed& found, const std::string& node) { disk(found, node).has_checkpoint = true; }},
      {"its disk lies elsewhere",
       [](Observed& found, const std::string& node) { disk(found, node).is_out_of_place = true; }},
      {"its disk is attached to nothing",
       [](Observed& found, const std::string& node) { disk(found, node).attached_to.clear(); }},
      {"its disk is attached to another's VM",
       [](Observed& found, const std::string& node) { disk(found, node).attached_to = "vm-1"; }},
      {"the host tells its size",
       [](Observed& found, const std::string&) {
         found.host.processor_count = 8;
         found.host.memory_mib = 65536;
       }},
      {"the host has 2 processors", [](Observed& found, const std::string&) { found.host.processor_count = 2; }},
      {"the host has 64 processors", [](Observed& found, const std::string&) { found.host.processor_count = 64; }},
      {"the host has 4 GiB", [](Observed& found, const std::string&) { found.host.memory_mib = 4096; }},
      {"the host has 12 GiB", [](Observed& found, const std::string&) { found.host.memory_mib = 12288; }},
      {"the switch is gone",
       [](Observed& found, const std::string&) { found.host.switch_presence = Presence::absent; }},
      {"the switch is unknown",
       [](Observed& found, const std::string&) { found.host.switch_presence = Presence::unknown; }},
      {"the user is no administrator",
       [](Observed& found, const std::string&) { found.host.administrator = Presence::absent; }},
  };
}

std::vector<Change> changes_of_talos_and_etcd() {
  return {
      {"its Talos says nothing", [](Observed& found, const std::string& node) { found.talos[node] = {}; }},
      {"its Talos waits for a config",
       [](Observed& found, const std::string& node) { found.talos[node].stage = TalosStage::maintenance; }},
      {"its Talos denies etcd's data",
       [](Observed& found, const std::string& node) { found.talos[node].etcd_data = Presence::absent; }},
      {"its Talos has another UUID", [](Observed& found, const std::string& node) { found.talos[node].uuid = "y"; }},
      {"its Talos is v1.13.8", [](Observed& found, const std::string& node) { found.talos[node].version = "v1.13.8"; }},
      {"the second Talos is v1.14.1",
       [](Observed& found, const std::string&) { found.talos["demo-cp-02"].version = "v1.14.1"; }},
      {"its member is sick", [](Observed& found, const std::string& node) { member(found, node).healthy = false; }},
      {"its member learns", [](Observed& found, const std::string& node) { member(found, node).learner = true; }},
      {"its member leads",
       [](Observed& found, const std::string& node) {
         for (EtcdMember& each : found.etcd.members) each.leader = each.node == node;
       }},
      {"its member has another ID", [](Observed& found, const std::string& node) { member(found, node).id = "0007"; }},
      {"its member is another node's",
       [](Observed& found, const std::string& node) { member(found, node).node = "demo-cp-07"; }},
      {"its member never told a name", [](Observed& found, const std::string& node) { member(found, node).node = ""; }},
      {"its member is off the list",
       [](Observed& found, const std::string& node) {
         std::erase_if(found.etcd.members, [&](const EtcdMember& each) { return each.node == node; });
       }},
      {"the second member is sick",
       [](Observed& found, const std::string&) { member(found, "demo-cp-02").healthy = false; }},
      {"the other control planes are gone",
       [](Observed& found, const std::string& node) {
         for (const std::string other : {"demo-cp-01", "demo-cp-02", "demo-cp-03"}) {
           if (other == node) continue;
           test::lose_machine(found, other, true);
           std::erase_if(found.etcd.members, [&](const EtcdMember& each) { return each.node == other; });
         }
       }},
      {"nobody leads etcd",
       [](Observed& found, const std::string&) {
         found.etcd.has_leader = false;
         for (EtcdMember& each : found.etcd.members) each.leader = false;
       }},
      {"etcd is unknown", [](Observed& found, const std::string&) { found.etcd = {}; }},
      {"etcd never was",
       [](Observed& found, const std::string&) {
         found.etcd = {};
         found.etcd.presence = Presence::absent;
       }},
      {"etcd is out of space", [](Observed& found, const std::string&) { found.etcd.alarms = {"NOSPACE"}; }},
  };
}

std::vector<Change> changes_of_the_cluster() {
  return {
      {"its Node is gone",
       [](Observed& found, const std::string& node) {
         std::erase_if(found.kubernetes.nodes, [&](const KubernetesNode& each) { return each.name == node; });
       }},
      {"its Node has another UUID",
       [](Observed& found, const std::string& node) {
         for (KubernetesNode& each : found.kubernetes.nodes) each.system_uuid = each.name == node ? "z" : "";
       }},
      {"no release is there", [](Observed& found, const std::string&) { found.helm.releases.clear(); }},
      {"the releases are somebody's",
       [](Observed& found, const std::string&) {
         for (Release& each : found.helm.releases) each.ours = false;
       }},
      {"no route is there", [](Observed& found, const std::string&) { found.kubernetes.routes.clear(); }},
      {"the routes are somebody's",
       [](Observed& found, const std::string&) {
         for (RouteState& each : found.kubernetes.routes) each.ours = false;
       }},
      {"somebody wrote a name of the file into the hosts file",
       [](Observed& found, const std::string&) {
         found.access.foreign_hosts = {{"a.local", "10.0.0.1"}};
       }},
      {"somebody wrote another name into the hosts file",
       [](Observed& found, const std::string&) {
         found.access.foreign_hosts = {{"b.local", "10.0.0.1"}};
       }},
  };
}

void as_it_is(Observed&) {}
void without_its_machine(Observed& found) { test::lose_machine(found, third, false); }
void never_bootstrapped(Observed& found) {
  found.etcd = {};
  found.etcd.presence = Presence::absent;
  for (Machine& each : found.host.machines) each.mark.bootstrap = BootstrapMark::none;
  for (Disk& each : found.host.disks) each.mark.bootstrap = BootstrapMark::none;
  for (auto& [node, talos] : found.talos) talos.etcd_data = Presence::absent;
}
/// A control plane that was made and has no config yet.
void new_machine(Observed& found) {
  found.talos[third].stage = TalosStage::maintenance;
  std::erase_if(found.etcd.members, [](const EtcdMember& each) { return each.node == third; });
}

struct Case {
  const char* name;
  std::string node;
  Op op;
  ClusterSpec wanted;
  void (*given)(Observed& found) = as_it_is;
};

const std::string disk_of_third = "C:\\vms\\tbx\\demo\\demo-cp-03\\disk.vhdx";

ClusterSpec whole() { return test::small_cluster(3, 1); }
ClusterSpec less() { return test::small_cluster(1, 0); }
ClusterSpec with_key_of_the_machine() {
  ClusterSpec spec = whole();
  for (NodeSpec& node : spec.nodes) {
    node.patches = {R"({"machine":{"systemDiskEncryption":{"state":{"keys":[{"nodeID":{},"slot":0}]}}}})"};
  }
  return spec;
}

std::vector<Case> cases_of_the_host() {
  const Mark mark = test::converged_world(whole()).host.disks[2].mark;
  const CreateMachine create{
      .target = third, .cpu_count = 4, .memory_mib = 4096, .switch_name = "Default Switch", .image = "", .mark = mark};
  return {
      {"make the disk of a control plane", third, CreateDisk{third, 20, mark}, whole()},
      {"grow the disk of a control plane", third, GrowDisk{third, disk_of_third, 40}, whole()},
      {"delete the disk of a control plane that the file names no more", third, DeleteDisk{third, disk_of_third},
       less()},
      {"delete the disk of a control plane without a VM", third, DeleteDisk{third, disk_of_third}, whole(),
       without_its_machine},
      {"delete the disk of a control plane that is made anew", third, DeleteDisk{third, disk_of_third, true}, whole()},
      {"make the VM of a control plane that has one", third, create, whole()},
      {"make a VM around the disk of a control plane", third, create, whole(), without_its_machine},
      {"make a VM around a disk that only the old one can open", third, create, with_key_of_the_machine(),
       without_its_machine},
      {"give a VM more", third, ResizeMachine{third, "vm-3", 4, 8192}, whole()},
      {"give a VM less", third, ResizeMachine{third, "vm-3", 1, 2048}, whole()},
      {"set a VM as Talos needs it", third,
       ConfigureMachine{third, "vm-3", {MachineSetting::secure_boot}, "Default Switch"}, whole()},
      {"start a VM", third, StartMachine{third, "vm-3"}, whole()},
      {"stop the VM of a control plane", third, StopMachine{third, "vm-3"}, whole()},
      {"stop the VM of a worker", worker, StopMachine{worker, "vm-4"}, whole()},
      {"delete the VM of a control plane that the file names no more", third, DeleteMachine{third, "vm-3"}, less()},
      {"delete the VM of a control plane that is made anew", third, DeleteMachine{third, "vm-3", true}, whole()},
      {"delete the VM of a worker that the file names", worker, DeleteMachine{worker, "vm-4"}, whole()},
  };
}

std::vector<Case> cases_of_talos_and_etcd() {
  return {
      {"bootstrap etcd", third, BootstrapEtcd{"demo-cp-01"}, whole(), never_bootstrapped},
      {"bootstrap etcd a second time", third, BootstrapEtcd{"demo-cp-01"}, whole()},
      {"make secrets", third, GenerateSecrets{"demo"}, whole()},
      {"give a new control plane its config", third,
       ApplyConfig{.target = third,
                   .config = {},
                   .mode = ConfigMode::at_once,
                   .kubernetes_version = "v1.35.0",
                   .talos_version = "v1.12.4"},
       whole(), new_machine},
      {"restart a control plane with a config", third, ApplyConfig{third, {}, ConfigMode::reboot}, whole()},
      {"upgrade the Talos of a control plane", third, UpgradeTalos{third, "v1.12.4", "v1.12.5", ""}, whole()},
      {"let a control plane leave etcd", third, LeaveEtcd{third, "0000000000000003"}, less()},
      {"take a control plane off etcd's list", third, RemoveEtcdMember{third, "0000000000000003"}, less()},
  };
}

std::vector<Case> cases_of_the_cluster() {
  return {
      {"upgrade Kubernetes", third, UpgradeKubernetes{"demo", "v1.35.0", "v1.35.2"}, whole()},
      {"delete a Node", third, DeleteNode{third, "bios-3"}, whole()},
      {"install a release", third, InstallRelease{"traefik"}, whole()},
      {"uninstall a release", third, UninstallRelease{"traefik", "traefik"}, whole()},
      {"uninstall the network", third, UninstallRelease{"cilium", "kube-system"}, whole()},
      {"apply a route", third, ApplyRoute{"a.local", "a", "a", 80}, whole()},
      {"write the hosts file", third, WriteHosts{"demo", {"a.local"}}, whole()},
      {"remove the credentials", third, RemoveCredentials{"demo"}, whole()},
  };
}

std::string answer(const Case& asked, const Change* change) {
  static const Observed living = [] {
    Observed found = test::converged_world(test::small_cluster(3, 1, "cilium, metallb, traefik"));
    found.kubernetes.routes = {{.host = "a.local", .service_namespace = "a", .service = "a", .port = 80, .ours = true}};
    return found;
  }();
  Observed found = living;
  asked.given(found);
  if (change != nullptr) change->make(found, asked.node);
  const Judgement judgement = judge(asked.op, asked.wanted, found, Purpose::converge, {});
  std::string text;
  for (const PassedRule& rule : judgement.passed) text += fmt::format("{}: {}\n", rule.rule, rule.facts);
  return judgement.refusal ? fmt::format("{}REFUSED {}: {}\n", text, judgement.refusal->rule, judgement.refusal->reason)
                           : text + "allowed\n";
}

/// The lines of `from` that `other` lacks, each prefixed with `sign`.
std::string only_in(const std::string& from, const std::string& other, char sign) {
  const std::vector<std::string_view> others = split_lines(other);
  std::string text;
  for (const std::string_view line : split_lines(from)) {
    if (std::ranges::find(others, line) == others.end()) text += fmt::format("    {} {}\n", sign, line);
  }
  return text;
}

/// The judgement of the case, followed by the effect of each change that alters it.
std::string text_of(const Case& asked, const std::vector<Change>& changes) {
  const std::string as_it_is = answer(asked, nullptr);
  std::string text = asked.name + std::string("\n") + only_in(as_it_is, "", ' ');
  for (const Change& change : changes) {
    const std::string otherwise = answer(asked, &change);
    if (otherwise == as_it_is) continue;
    // If the verdict changed, show only the new lines.
    const bool ends_alike = split_lines(otherwise).back() == split_lines(as_it_is).back();
    text += fmt::format("  {}\n{}{}", change.name, ends_alike ? only_in(as_it_is, otherwise, '-') : "",
                        only_in(otherwise, as_it_is, '+'));
  }
  return text + "\n";
}

template <class Each>
std::vector<Each> all_of(std::initializer_list<std::vector<Each>> lists) {
  std::vector<Each> all;
  for (const std::vector<Each>& list : lists) all.insert(all.end(), list.begin(), list.end());
  return all;
}

std::string written() {
  const auto changes = all_of<Change>({changes_of_the_machine(), changes_of_disks_and_the_host(),
                                       changes_of_talos_and_etcd(), changes_of_the_cluster()});
  std::string text;
  for (const Case& each : all_of<Case>({cases_of_the_host(), cases_of_talos_and_etcd(), cases_of_the_cluster()})) {
    text += text_of(each, changes);
  }
  return text;
}

TEST(Judgements, SafetyRuleVerdictsMatchTheGoldenFile) {
  const std::filesystem::path file = std::filesystem::path(test::source_root()) / "tests/engine/rules/judgements.txt";
  if (std::getenv("TBX_ACCEPT") != nullptr) {
    std::ofstream(file, std::ios::binary) << written();
    GTEST_SKIP() << "the judgements were written anew";
  }
  std::ifstream in(file, std::ios::binary);
  EXPECT_EQ(written(), std::string(std::istreambuf_iterator<char>(in), {})) << "TBX_ACCEPT=1, and read what changed";
}

}  // namespace
}  // namespace tbx
