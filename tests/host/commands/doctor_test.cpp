// tbx doctor as a command, on a stand-in host.
#include <filesystem>

#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"
#include "tests/support/fakes/stand_in_host.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class DoctorCommandOnAHost : public CommandTest {
 protected:
  /// Writes a program that prints only its version, and returns its path.
  static std::string tool(const std::string& name, const std::string& version) {
    write(name, "#!/bin/sh\nprintf '" + version + "\\n'\n");
    fs::permissions(name, fs::perms::owner_all);
    return fs::absolute(name).string();
  }
};

TEST_F(DoctorCommandOnAHost, DoctorPassesAHealthyHostAndSaysHowToStartTheHyperVService) {
  if (powershell_engine().empty()) GTEST_SKIP() << no_powershell_engine;
  const EnvironmentVariable talosctl("TBX_TALOSCTL", tool("talosctl", "Client:\\nTalos v1.13.2"));
  const EnvironmentVariable kubectl("TBX_KUBECTL", tool("kubectl", R"({"gitVersion": "v1.35.1"})"));
  const EnvironmentVariable helm("TBX_HELM", tool("helm", "v3.19.0+g1"));
  write("hosts", "");
  const EnvironmentVariable hosts("TBX_HOSTS_FILE", fs::absolute("hosts").string());
  const StandInHost host("host");
  expect(0, "init lab --example single");
  EXPECT_EQ(expect(0, "doctor cluster.yaml").out,
            "No problems found: tbx apply can start.\n\nTools: talosctl v1.13.2, kubectl v1.35.1, helm v3.19.0\n");
  host.control({"vmms-stopped"});
  const CommandResult result = expect(1, "doctor");
  EXPECT_TRUE(contains(result.out, "Found 1 problem that stops tbx apply."));
  EXPECT_TRUE(contains(result.out, "\n    Start-Service vmms\n"));
}

}  // namespace
}  // namespace tbx::test
