// `tbx watch --install` on Windows, with the Task Scheduler of the stand-in host.
#include "cli/commands/watch/background_watch.h"
#include "cli/commands/watch/scheduled_task.h"
#include "providers/support/powershell/local_powershell.h"
#include "tests/support/command_line.h"
#include "tests/support/fakes/stand_in_host.h"

namespace tbx::test {
namespace {

class WatchTask : public CommandTest {};

TEST_F(WatchTask, WatchInstallsAScheduledTaskAndUninstallEndsItsProcesses) {
  if (powershell_engine().empty()) GTEST_SKIP() << no_powershell_engine;
  const StandInHost host("host");
  LocalPowerShell powershell;
  const std::vector<std::string> command{R"(C:\my tools\tbx.exe)", "watch", R"(C:\R&D\cluster.yaml)", "--push"};
  const auto state = [&] { return nlohmann::json::parse(read(host.state_file().string())); };

  EXPECT_FALSE(remove_task("lab", powershell).value());
  for (const char* cluster : {"lab", "other"}) {
    const Status installed = install_task(cluster, scheduled_task(cluster, command), powershell);
    ASSERT_TRUE(installed) << installed.error().message;
    if (std::string(cluster) == "lab") {
      EXPECT_EQ(state().at("programs").at(1).at("line"), R"("C:\my tools\tbx.exe" watch C:\R&D\cluster.yaml --push)");
      EXPECT_TRUE(remove_task(cluster, powershell).value());
      EXPECT_EQ(state().at("programs"), nlohmann::json::array()) << "neither tbx nor its console runs on";
    }
  }
  EXPECT_EQ(state().at("tasks").size(), 1U) << "the other cluster's task stays";

  host.set_environment({"POSH_ROLES="});
  LocalPowerShell unprivileged;
  EXPECT_TRUE(contains(install_task("lab", scheduled_task("lab", command), unprivileged).error().message,
                       "started as administrator"));
}

}  // namespace
}  // namespace tbx::test
