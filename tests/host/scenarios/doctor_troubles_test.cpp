// Troubles that real hosts have, planted one after another on the stand-in host: `tbx doctor` finds each, and names the
// command that mends it. On a good host it finds none.
#include <fmt/format.h>

#include "engine/views/doctor/findings.h"
#include "providers/hyperv/host_health.h"
#include "specs/base/json_writer.h"
#include "specs/versions/versions.h"
#include "tests/host/support/traced_scripts.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using nlohmann::json;
using Plants = std::vector<std::vector<std::string>>;

/// The input of tbx doctor: the cluster file, and the machine that tbx runs on.
struct Visit {
  ClusterSpec spec;
  LocalHealth local;
};

struct Trouble {
  std::string id;
  std::string command;
  Plants plants = {};  ///< verbs of tests/hyperv_host/control.ps1
  std::function<void(Visit&)> wish = [](Visit&) {};
  std::string roles = "Administrator";  ///< the user's groups, as in POSH_ROLES
};

/// One node of 4 GiB, 2 CPUs and 20 GiB of disk, with a route.
Visit good_visit() {
  Visit visit{
      .spec = spec_of(load_keys("hyperv: {path: \"C:\\\\vm\"}\naddons: [metallb, traefik]\nroutes: {a.lab: {service: "
                                "shop/web, port: 80}}")),
      .local = {}};
  visit.local.spec_file = "cluster.yaml";
  visit.local.folder = "C:\\Users\\ann\\lab";
  visit.local.windows_folder = "C:\\Windows";
  visit.local.cloud_folders = {"C:\\Users\\ann\\OneDrive"};
  visit.local.hosts_file = "C:\\Windows\\System32\\drivers\\etc\\hosts";
  visit.local.tools = {{"talosctl", visit.spec.talos_version, ""},
                       {"kubectl", default_kubernetes_version(visit.spec.talos_version), ""},
                       {"helm", "v3.19.2", ""}};
  return visit;
}

const std::string restart_networks = "Restart-Service hns -Force";
const std::string edit = "notepad cluster.yaml";
const std::string elevate = "Start-Process powershell -Verb RunAs \"-NoExit -Command Set-Location '$PWD'\"";
const std::string get_tools = "tbx tools cluster.yaml --install";
const std::string move_away =
    "mkdir $env:USERPROFILE\\lab -Force; Get-Item 'cluster.yaml', '{}\\_out' -ErrorAction SilentlyContinue | Move-Item "
    "-Destination $env:USERPROFILE\\lab";

ToolHealth& tool(Visit& visit, std::size_t place) { return visit.local.tools.at(place); }

std::vector<Trouble> troubles_of_hyperv() {
  return {
      {"edition", "Start-Process ms-settings:activation", {{"host", "sku=101", "vmms=", "hypervisorPresent=false"}}},
      {"feature",
       "Enable-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V -All",
       {{"host", "vmms=", "feature=2"}}},
      {"feature",
       "Install-WindowsFeature -Name Hyper-V -IncludeManagementTools -Restart",
       {{"host", "vmms=", "feature=2", "productType=3"}}},
      {"restart", "Restart-Computer", {{"host", "vmms=", "feature=1"}}},
      {"virtualization", "shutdown /r /fw /t 0", {{"host", "hypervisorPresent=false", "firmwareVirtualization=false"}}},
      {"hypervisor", "bcdedit /set hypervisorlaunchtype auto; Restart-Computer", {{"host", "hypervisorPresent=false"}}},
      {"nested",
       "Set-VMProcessor -VMName 'ann''s lab' -ExposeVirtualizationExtensions $true",
       {{"host", "vid=Stopped", "guestName=ann's lab"}}},
      {"machine-driver",
       "Get-PnpDevice -FriendlyName '*Virtualization Infrastructure Driver' | Enable-PnpDevice -Confirm:$false",
       {{"host", "vid=Stopped"}}},
      {"service", "Start-Service vmms", {{"host", "vmms=Stopped"}}},
      {"service",
       "Set-Service vmms -StartupType Automatic; Start-Service vmms",
       {{"host", "vmms=Stopped", "vmmsStart=Disabled"}}},
      {"module",
       "Enable-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V-Management-PowerShell -All",
       {{"fault", "Get-VMHost", "1", "CouldNotAutoLoadModule", "The module could not be loaded.", "ObjectNotFound"}}},
      {"hyperv-fails", "Restart-Service vmms", {{"fault", "Get-VMHost", "1", "OperationFailed", "No answer."}}},
      {"rights", elevate, {}, [](Visit&) {}, "S-1-5-32-545"},
      {"log-on-again", "shutdown /l", {{"host", "newMember=true"}}, [](Visit&) {}, "S-1-5-32-545"},
  };
}

std::vector<Trouble> troubles_of_capacity() {
  return {
      {"memory-built-in", edit, {}, [](Visit& visit) { visit.spec.nodes.front().memory_mib = 40'960; }},
      {"memory",
       "Get-Process | Sort-Object WorkingSet64 -Descending | Select-Object -First 9 Name, Id",
       {{"host", "freeBytes=4000000000"}}},
      {"memory",
       "Stop-VM 'build server'",
       {{"foreign-machine", "build server"}, {"set", "build server", "memory=14000000000", "state=Running"}}},
      {"processors", edit, {}, [](Visit& visit) { visit.spec.nodes.front().cpu_count = 64; }},
      {"architecture", edit, {{"host", "processorArchitecture=12"}}, [](Visit& visit) { visit.spec.arch = "amd64"; }},
      {"disk", "cleanmgr /d C:", {{"host", "diskFreeBytes=15000000000"}}},
      {"disk", "cleanmgr /d C:", {{"host", "diskFreeBytes=3000000000"}}},
      {"file-system", edit, {{"host", "fileSystem=exFAT"}}},
      {"compressed", "compact /u 'C:\\vm'", {{"host", "compressed=C:\\vm"}}},
      {"encrypted", "cipher /d 'C:\\vm'", {{"host", "encrypted=C:\\vm"}}},
      {"disk-drive", edit, {{"host", "mappedDrives=Z"}}, [](Visit& visit) { visit.spec.hyperv.iso_path = "Z:\\iso"; }},
      {"disk-drive", edit, {}, [](Visit& visit) { visit.spec.hyperv.iso_path = "Q:\\iso"; }},
  };
}

std::vector<Trouble> troubles_of_networks() {
  const auto on_lan = [](Visit& visit) { visit.spec.hyperv.switch_name = "lan"; };
  return {
      {"switch", restart_networks, {{"hide-switch"}}},
      {"switch",
       "New-VMSwitch -Name 'Default Switch' -NetAdapterName 'Ethernet' -AllowManagementOS $true",
       {{"hide-switch"}, {"host", "productType=3"}}},
      {"switch", "New-VMSwitch -Name 'lan' -NetAdapterName 'Ethernet' -AllowManagementOS $true", {}, on_lan},
      {"switch-card", "Set-VMSwitch -Name 'lan' -AllowManagementOS $true", {{"external-switch", "lan"}}, on_lan},
      {"switch-card", "Set-VMSwitch -Name 'lan' -SwitchType Internal", {{"private-switch", "lan"}}, on_lan},
      {"switch-card-disabled",
       "Enable-NetAdapter -Name 'vEthernet (Default Switch) 2' -IncludeHidden",
       {{"switch", "cardStatus=Disabled"}}},
      {"switch-unplugged", "Start-Process ms-settings:network", {{"switch", "cardStatus=Disconnected"}}},
      {"connection-sharing",
       "Set-Service SharedAccess -StartupType Manual; " + restart_networks,
       {{"host", "sharedAccessStart=Disabled"}, {"switch", "hostIp="}}},
      {"switch-address", restart_networks, {{"switch", "hostIp="}}},
      {"vpn-route",
       "Remove-NetRoute -DestinationPrefix 172.28.20.0/24 -InterfaceIndex 55 -Confirm:$false",
       {{"route", "172.28.20.0/24", "Contoso VPN"}}},
      {"subnet", edit, {{"host", "lan=10.100.1.20/24"}}},
      {"proxy-of-nodes", edit, {}, [](Visit& visit) { visit.local.proxy = "http://proxy:8080"; }},
      {"proxy-of-tools",
       "$env:HTTPS_PROXY = 'http://proxy:8080'; setx HTTPS_PROXY $env:HTTPS_PROXY",
       {{"host", "proxyServer=proxy:8080"}},
       [](Visit& visit) {
         for (NodeSpec& node : visit.spec.nodes) node.patches = {R"({"machine":{"env":{"https_proxy":"x"}}})"};
       }},
  };
}

std::vector<Trouble> troubles_of_this_machine() {
  const auto lies_in = [](const std::string& folder) {
    return [folder](Visit& visit) { visit.local.folder = folder; };
  };
  return {
      {"talosctl",
       get_tools,
       {},
       [](Visit& visit) {
         tool(visit, 0) = {"talosctl", "", "talosctl is not there"};
       }},
      {"talosctl-version", get_tools, {}, [](Visit& visit) { tool(visit, 0).version = "v1.9.1"; }},
      {"kubectl",
       get_tools,
       {},
       [](Visit& visit) {
         tool(visit, 1) = {"kubectl", "", "kubectl is not there"};
       }},
      {"kubectl-version", get_tools, {}, [](Visit& visit) { tool(visit, 1).version = "v1.20.0"; }},
      {"helm",
       get_tools,
       {},
       [](Visit& visit) {
         tool(visit, 2) = {"helm", "", "helm is not there"};
       }},
      {"helm-version", get_tools, {}, [](Visit& visit) { tool(visit, 2).version = "v3.9.0"; }},
      {"folder-of-windows", move_away, {}, lies_in("c:\\windows\\system32")},
      {"folder-in-cloud", move_away, {}, lies_in("C:\\Users\\ann\\OneDrive\\lab")},
      {"folder-on-network", move_away, {{"host", "mappedDrives=Z"}}, lies_in("Z:\\lab")},
      {"folder-protected",
       "Add-MpPreference -ControlledFolderAccessAllowedApplications (Get-Command tbx).Source",
       {{"host", "controlledFolders=1"}},
       lies_in("C:\\Users\\posh\\Documents\\lab")},
      {"hosts-file", elevate, {}, [](Visit& visit) { visit.local.hosts_problem = "Permission denied"; }},
      {"hosts-file",
       "attrib -r 'C:\\Windows\\System32\\drivers\\etc\\hosts'",
       {},
       [](Visit& visit) {
         visit.local.hosts_problem = "Permission denied";
         visit.local.is_hosts_file_locked = true;
       }},
  };
}

/// Plants all troubles in one PowerShell, since each start of one takes a second.
class DoctorOnAHost : public TracedScripts {
 protected:
  void SetUp() override {
    TracedScripts::SetUp();
    if (IsSkipped()) return;
    put("C/vm/tbx/lab/lab-cp-01/lab-cp-01.vhdx", "a disk");
    put("Z/iso/none", "");
  }

  /// The host's health. The last answer is reused while the question and the host stay the same.
  const HostHealth& look(const Visit& visit) {
    const json arguments =
        health_arguments({.folder = visit.local.folder, .spec = &visit.spec}, {"windows", "network", "hyperv"});
    if (arguments == asked_) return host_health_;
    const json answer = ask("doctor", arguments);
    EXPECT_FALSE(answer.contains("thrown")) << answer;
    host_health_ = read_host_health(answer);
    for (const Unchecked& each : host_health_.unchecked) ADD_FAILURE() << each.what << ": " << each.reason;
    asked_ = arguments;
    return host_health_;
  }

  std::vector<Finding> examine(const Visit& visit) { return findings_of({look(visit), visit.local, &visit.spec}); }

  void plant(const Trouble& trouble) {
    const bool was_good = is_good_;
    is_good_ = trouble.plants.empty() && trouble.roles == Trouble().roles;
    if (was_good && is_good_) return;
    std::filesystem::remove(host().state_file());
    for (const auto& words : trouble.plants) control(words);
    run("$env:POSH_ROLES = $args[0]; $global:TbxProcessor = $null", trouble.roles);
    asked_ = nullptr;
  }

  void expect_found(const Trouble& trouble) {
    plant(trouble);
    Visit visit = good_visit();
    trouble.wish(visit);
    const std::vector<Finding> findings = examine(visit);
    ASSERT_EQ(findings.size(), 1U) << trouble.id << ": " << to_json_text(findings);
    EXPECT_EQ(findings.front().id, trouble.id);
    const std::string command =
        trouble.command == move_away ? replaced(move_away, "{}", visit.local.folder) : trouble.command;
    EXPECT_EQ(findings.front().command, command) << trouble.id;
  }

 private:
  json asked_;
  HostHealth host_health_;
  bool is_good_ = true;
};

TEST_F(DoctorOnAHost, DoctorFindsEachInjectedProblemWithItsFixAndNoneOnAHealthyHost) {
  EXPECT_EQ(to_json_text(examine(good_visit())), "[]");
  std::set<std::string> found;
  for (const auto& troubles :
       {troubles_of_hyperv(), troubles_of_capacity(), troubles_of_networks(), troubles_of_this_machine()}) {
    for (const Trouble& trouble : troubles) {
      expect_found(trouble);
      found.insert(trouble.id);
    }
  }
  EXPECT_GE(found.size(), 25U);
  expect_executed(95, {"doctor"});
}

}  // namespace
}  // namespace tbx::test
