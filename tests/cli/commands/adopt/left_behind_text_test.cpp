// The commands that tbx adopt shows for things that scripts left behind: their words, and what PowerShell does with
// them.
#include <gtest/gtest.h>

#include "cli/commands/adopt/left_behind_text.h"
#include "tests/support/fakes/traced_scripts.h"

namespace tbx::test {
namespace {

constexpr const char* hosts_file = "C:\\Windows\\System32\\drivers\\etc\\hosts";

/// The names and folders here need quoting. One has a typographic quote, which PowerShell treats as a plain quote.
std::string left_by_anns_scripts() {
  HostState host;
  host.switch_subnet = "172.28.16.0/20";
  FoundNode node;
  node.machine.name = "lab-cp-01";
  node.machine.id = "vm-1";
  node.machine.bios_guid = "bios-1";
  node.machine.switch_name = "Default Switch";
  node.address = "172.28.16.11";
  node.role = Role::control_plane;
  node.talos.hostname = "talos-4xk-9fz";
  host.machines = {node.machine};
  FoundCluster cluster{"Ann's lab", "0123456789abcdef", {node}, {}};
  cluster.etcd.has_leader = true;
  cluster.etcd.members = {{"00000000000000a1", "talos-4xk-9fz", true}, {"00000000000000a2", "talos-7tr-1ab"}};
  cluster.kubernetes.presence = Presence::present;
  cluster.kubernetes.nodes.emplace_back().name = "talos-7tr-1ab";
  cluster.kubernetes.nodes.back().system_uuid = "bios-2";
  ScriptTraces traces;
  traces.unused_disks = {"C:\\Ann’s disks\\lab-cp-02.vhdx", "C:\\Ann’s disks\\shop-01.vhdx"};
  traces.hosts = {{"172.17.31.240", {"grafana.talos.local", "hubble.talos.local"}}};
  traces.hosts_file = hosts_file;
  traces.talosconfig = "C:\\Ann's lab\\talosconfig";
  return left_behind_text(left_behind_by_scripts(cluster, traces, host), {});
}

TEST(LeftBehindText, ListsEachLeftoverWithTheCommandThatRemovesIt) {
  EXPECT_EQ(left_by_anns_scripts(), R"(
Left over from the scripts that made this cluster. tbx deletes none of this. To
remove what you don't need, run the commands in PowerShell, as administrator:

  - etcd still counts talos-7tr-1ab as a member, but its VM is gone.
      talosctl --talosconfig 'C:\Ann''s lab\talosconfig' -e 172.28.16.11 `
        -n 172.28.16.11 etcd remove-member 00000000000000a2
  - Kubernetes still lists the Node talos-7tr-1ab, but its VM is gone.
      kubectl --context 'admin@Ann''s lab' --server https://172.28.16.11:6443 `
        delete node talos-7tr-1ab
  - No VM uses the disk lab-cp-02. It may still hold data from pods.
      Remove-Item -LiteralPath 'C:\Ann’’s disks\lab-cp-02.vhdx'
  - The hosts file still maps grafana.talos.local and 1 other name to
    172.17.31.240, an address that the Default Switch no longer has.
      (Get-Content -Encoding Oem -LiteralPath `
        'C:\Windows\System32\drivers\etc\hosts') | Where-Object { $_ -notmatch `
        '^\s*172\.17\.31\.240\s.*# talos-sandbox-ingress\s*$' } | Set-Content `
        -Encoding Oem -LiteralPath 'C:\Windows\System32\drivers\etc\hosts'
)");
}

class LeftBehindCommands : public TracedScripts {};

TEST_F(LeftBehindCommands, CleanupCommandsRemoveOnlyTheLeftoversInPowerShell) {
  const std::string other_lines = "127.0.0.1 localhost\r\n172.17.31.240 shop.local # of the shop\r\n";
  put("C/Windows/System32/drivers/etc/hosts",
      other_lines + "172.17.31.240  grafana.talos.local  # talos-sandbox-ingress\r\n");
  put("C/Ann’s disks/lab-cp-02.vhdx", "");
  put("C/Ann’s disks/shop-01.vhdx", "");

  std::string commands;
  std::istringstream lines(left_by_anns_scripts());
  for (std::string line; std::getline(lines, line);) commands += line.starts_with("      ") ? line + "\n" : "";
  const nlohmann::json said =
      run("$said = New-Object Collections.ArrayList\n"
          "function talosctl { $null = $said.Add($args -join '|') }\n"
          "function kubectl { $null = $said.Add($args -join '|') }\n" +
          commands + "@{ said = @($said) }");
  EXPECT_EQ(said.at("said"),
            (std::vector<std::string>{
                "--talosconfig|C:\\Ann's lab\\talosconfig|-e|172.28.16.11|-n|172.28.16.11|etcd|remove-member|"
                "00000000000000a2",
                "--context|admin@Ann's lab|--server|https://172.28.16.11:6443|delete|node|talos-7tr-1ab"}))
      << said;
  EXPECT_FALSE(is_there("C/Ann’s disks/lab-cp-02.vhdx"));
  EXPECT_TRUE(is_there("C/Ann’s disks/shop-01.vhdx"));
  EXPECT_EQ(run("@{ lines = @([IO.File]::ReadAllLines($args[0])) }", hosts_file).at("lines"),
            (std::vector<std::string>{"127.0.0.1 localhost", "172.17.31.240 shop.local # of the shop"}));
}

}  // namespace
}  // namespace tbx::test
