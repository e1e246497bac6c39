// scripts/try_on_windows.ps1, which a person with a Hyper-V host runs, on the stand-in for one. Its tbx is the real
// one, with simulated guests.
#include <filesystem>
#include <optional>

#include <fmt/format.h>

#include "providers/support/tools/local_tools.h"
#include "specs/versions/versions.h"
#include "tests/host/support/shared_engine_host.h"
#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"
#include "tests/support/fakes/downloads/boot_images.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

/// A wrapper of tbx. If the file `die` exists, it kills the script once the cluster is up.
constexpr const char* tbx_program = R"(#!/usr/bin/env bash
export TBX_HOSTS_FILE=$PWD/hosts TBX_LOG=$PWD/tbx.log
if [[ $1 == drift && -e {0}/die ]]; then rm {0}/die; kill -9 $PPID; exit 1; fi
if [[ "$*" != *--version && "$*" != *--sim* ]]; then
  mkdir -p tbx/boot_images
  cp {0}/images/* tbx/boot_images
  set -- "$@" --sim w.json --sim-systems talos,kubernetes,helm --pace 1000
  ln -sfn w.json.out _out  # where the script looks for the files of a real cluster
fi
exec {1} "$@"
)";

/// A talosctl that answers for the host's guests. Asked for a clock, it fails with a text full of private names.
constexpr const char* talosctl = R"(#!/usr/bin/env bash
mark=$(grep -o '"mac.*tbx-try-cp-01.*' "$TBX_HOST_STATE" | tr -d '\\"')
address=$(sed 's/.*node_address:\([0-9.]*\).*/\1/' <<<"$mark")
case "$*" in
  *clock_name) echo "KITCHEN\jane of payroll: C:\Users\jane.doe\x is not at 203.0.113.7" >&2; exit 1 ;;
  */arp) echo "${address%.*}.2 0x1 0x2 $(cut -c5-21 <<<"$mark") * eth0" ;;
  *--follow*) printf 'shutdown sequence: 9 phase(s)\n%.0s' 1 2; exec sleep 30 ;;
esac
)";

class TryOnAHost : public CommandTest {
 protected:
  void SetUp() override {
    if (powershell_engine().empty()) GTEST_SKIP() << no_powershell_engine;
    host_.emplace("host");
    const std::string here = fs::current_path().string();
    fs::create_directories("images");
    put_boot_images("images", default_talos_version() + "-amd64");
    program("tbx", fmt::format(tbx_program, here, built_program()));
    program("talosctl", talosctl);
    program("kubectl", "");
    program("helm", "");
    // A second session of the engine finds the drives only from their folder.
    program("try", fmt::format("#!/usr/bin/env bash\nexport PATH={0}/bin:$PATH USERNAME=jane COMPUTERNAME=KITCHEN\n"
                               "cd {0}/host/drives\nexec {0}/host/powershell -NoProfile -File "
                               "{1}/scripts/try_on_windows.ps1 -Yes -Report 'C:\\report.txt' $TRIED_PART\n",
                               here, source_root()));
    tried_.emplace("TBX_TRIED_SCRIPT", here + "/bin/try");
    host_->control({"foreign-machine", "payroll"});
  }

  static void program(const std::string& name, const std::string& text) {
    fs::create_directories("bin");
    write("bin/" + name, text);
    fs::permissions("bin/" + name, fs::perms::owner_all);
  }

  /// Runs the script, and returns its output, or "killed".
  static std::string try_it(int code) {
    const auto output = LocalTools().run({.tool = "tried-script", .arguments = {}, .deadline_seconds = 300});
    if (!output) return "killed";
    EXPECT_EQ(output->exit_code, code) << output->out << output->err;
    return output->out;
  }

  std::string machines() const { return nlohmann::json::parse(read("host/host.json")).at("machines").dump(); }
  bool is_folder_there() const {
    return fs::exists(host_->drive() / "ProgramData/Microsoft/Windows/Virtual Hard Disks/tbx-try-on-windows");
  }
  std::string report() const { return read((host_->drive() / "report.txt").string()); }
  void expect_verdict(const std::string& point, const std::string& verdict) const {
    EXPECT_TRUE(contains(report(), "\n" + point + ": " + verdict + ", ")) << point << "\n" << report();
  }

  std::optional<SharedEngineHost> host_;
  std::optional<EnvironmentVariable> tried_;
};

TEST_F(TryOnAHost, TryOnWindowsCleansUpAfterAKilledRunAndRedactsItsReport) {
  const std::string before = machines();
  write("die", "");
  EXPECT_EQ(try_it(0), "killed");
  EXPECT_NE(machines(), before);
  host_->control({"seconds", "stop", "6"});
  EXPECT_TRUE(contains(try_it(0), "An earlier run was cut off"));
  for (const char* point : {"A whole cluster", "Ready disks", "Second addresses between guests", "The virtual address",
                            "Repeated shutdown requests", "Rights of a Hyper-V Administrator", "The hosts file",
                            "Credentials", "Taking it all back"}) {
    expect_verdict(point, "as expected");
  }
  for (const char* point : {"/dev/ptp0", "Consoles", "Ctrl-C", "SmartScreen"}) {
    expect_verdict(point, "could not be told");
  }
  for (const char* name : {"jane", "KITCHEN", "payroll", "203.0.113.7"}) EXPECT_FALSE(contains(report(), name));
  EXPECT_EQ(machines(), before);
  EXPECT_FALSE(is_folder_there());
}

TEST_F(TryOnAHost, TryOnWindowsChecksItsVmsAgainAfterAHostReboot) {
  const std::string before = machines();
  {
    const EnvironmentVariable evening("TRIED_PART", "-Leave");
    EXPECT_TRUE(contains(try_it(0), "The VMs are left running."));
  }
  expect_verdict("A switch of its own", "as expected");
  EXPECT_NE(machines(), before);
  host_->control({"reboot-host"});
  const EnvironmentVariable morning("TRIED_PART", "-Again");
  try_it(0);
  expect_verdict("The next morning", "as expected");
  expect_verdict("Taking it all back", "as expected");
  EXPECT_EQ(machines(), before);
  EXPECT_FALSE(is_folder_there());
  EXPECT_TRUE(contains(try_it(1), "begin with -Leave"));
}

TEST_F(TryOnAHost, TryOnWindowsCreatesNothingIfMemoryIsLowOrAVmNameIsTaken) {
  host_->control({"host", "freeBytes=4000000000"});
  EXPECT_TRUE(contains(try_it(1), "3.7 GB of memory are free"));
  host_->control({"foreign-machine", "tbx-try-cp-01"});
  EXPECT_TRUE(contains(try_it(1), "the VM tbx-try-cp-01 was not made by this script"));
  EXPECT_FALSE(is_folder_there());
}

}  // namespace
}  // namespace tbx::test
