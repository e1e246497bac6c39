// The cleanup commands that tbx adopt shows, run in PowerShell.
#include <sstream>

#include "tests/cli/commands/adopt/anns_leftovers.h"
#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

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
  EXPECT_EQ(run("@{ lines = @([IO.File]::ReadAllLines($args[0])) }", anns_hosts_file).at("lines"),
            (std::vector<std::string>{"127.0.0.1 localhost", "172.17.31.240 shop.local # of the shop"}));
}

}  // namespace
}  // namespace tbx::test
