// `tbx watch --install` on Linux, with a systemctl that keeps units.
#include <cstdlib>

#include <fmt/format.h>

#include "cli/arguments/arguments.h"
#include "cli/commands/watch/background_watch.h"
#include "cli/commands/watch/user_unit.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

/// A fake systemctl. Like systemd, it knows a unit only after it was told to read the files again.
constexpr const char* systemctl = R"sh(#!/bin/sh
cd "$(dirname "$0")" || exit
[ "$1" = --user ] && shift
[ -e no-bus ] && { echo "Failed to connect to bus: No medium found" >&2; exit 1; }
for unit; do :; done
[ "$1" = daemon-reload ] || [ -e "known/$unit" ] || { echo "Unit $unit not found." >&2; exit 5; }
case "$1" in
  daemon-reload) rm -rf known; cp -r settings/systemd/user known ;;
  enable) touch "enabled-$unit" ;;
  restart) cp "known/$unit" "running-$unit" ;;
  disable) rm -f "enabled-$unit"; [ "$2" != --now ] || rm -f "running-$unit" ;;
esac
)sh";

class WatchInstall : public CommandTest {
 protected:
  WatchInstall()
      : settings_("XDG_CONFIG_HOME", (std::filesystem::current_path() / "settings").string()),
        systemctl_("TBX_SYSTEMCTL", (std::filesystem::current_path() / "systemctl").string()) {
    write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n");
    write("systemctl", systemctl);
    std::filesystem::permissions("systemctl", std::filesystem::perms::owner_all);
  }

 private:
  EnvironmentVariable settings_;
  EnvironmentVariable systemctl_;
};

TEST_F(WatchInstall, WatchInstallsAndUninstallsASystemdUnit) {
  const std::string file = "settings/systemd/user/tbx-watch-lab.service";
  const std::string running = "running-tbx-watch-lab.service";
  const std::string folder = std::filesystem::current_path().string();
  const CommandResult installed = expect(0, "watch cluster.yaml --sim w.json --may restart --install");
  EXPECT_TRUE(contains(installed.out, fmt::format("\"watch\" \"{0}/cluster.yaml\" \"--may\" \"restart\" \"--sim\" "
                                                  "\"{0}/w.json\"",
                                                  folder)));
  EXPECT_EQ(read(file), installed.out) << "what was written is shown";
  EXPECT_TRUE(contains(installed.err, "tbx watches lab from now on, while you are logged in."));
  EXPECT_TRUE(contains(installed.err, "Nobody gets the messages of tbx watch yet."));
  EXPECT_TRUE(exists("enabled-tbx-watch-lab.service"));
  expect(0, "watch cluster.yaml --port 9880 --install");
  EXPECT_TRUE(contains(read(running), "\"--port\" \"9880\"")) << "the new one runs, and no longer the old one";

  write("settings/systemd/user/other.service", "");
  write("cluster.yaml", read("cluster.yaml") + "half: an edit\n");
  EXPECT_TRUE(contains(expect(0, "watch cluster.yaml --uninstall").err, "tbx does not watch lab any more."));
  EXPECT_FALSE(exists(file) || exists(running) || exists("enabled-tbx-watch-lab.service"));
  EXPECT_TRUE(exists("settings/systemd/user/other.service"));
  EXPECT_TRUE(contains(expect(0, "watch cluster.yaml --uninstall").err, "There is nothing to remove"));
}

TEST_F(WatchInstall, WatchInstallRejectsOptionsThatCouldNeverWork) {
  EXPECT_TRUE(contains(expect(1, "watch cluster.yaml --branch main --install").err, "git rev-parse failed"));
  EXPECT_TRUE(contains(expect(1, "watch cluster.yaml --once --install").err,
                       "--once, --install and --uninstall can't be combined"));
  EXPECT_FALSE(exists("settings"));
  const EnvironmentVariable out("TBX_OUT", std::filesystem::current_path() / "kept");
  EXPECT_TRUE(contains(expect(0, "watch cluster.yaml --install").err, "set TBX_OUT for your account"));
  write("no-bus", "");
  EXPECT_TRUE(contains(expect(1, "watch cluster.yaml --uninstall").err, "Failed to connect to bus"));
  EXPECT_TRUE(exists("settings/systemd/user/tbx-watch-lab.service")) << "so that it can be removed later";
}

TEST_F(WatchInstall, AnInstalledWatchGetsTheSameOptionsAsTheInstallCommand) {
  const std::string folder = std::filesystem::current_path().string();
  for (const std::string options :
       {"", " --branch main --env A,B --push", " --may restart --between 22:30-06:05 --every 7 --port 9880",
        " --sim /w.json --sim-systems hyperv,talos --pace 10 --log /calls.log"}) {
    const auto given = parse_arguments(words_of(fmt::format("watch {}/cluster.yaml{}", folder, options)));
    const auto& arguments = std::get<WatchArguments>(given.value());
    EXPECT_EQ(std::get<WatchArguments>(parse_arguments(watch_words(arguments)).value()), arguments) << options;
  }
}

TEST(UserUnit, TheSystemdUnitEscapesSpecialCharactersInArguments) {
  EXPECT_TRUE(contains(user_unit("lab", {"/opt/my tools/tbx", R"(100% "$HOME"\n)"}),
                       R"(ExecStart="/opt/my tools/tbx" "100%% \"$$HOME\"\\n")"
                       "\n"));
}

}  // namespace
}  // namespace tbx::test
