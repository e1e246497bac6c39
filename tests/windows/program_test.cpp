// These tests run tbx.exe under wine as people use it: in a folder with their name, and with files as their editors
// save them. `make windows-test` runs these.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "providers/support/tools/local_tools.h"
#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"
#include "tests/support/fakes/downloads/boot_images.h"
#include "tests/support/fakes/stand_in_host.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

/// Encodes the text in UTF-16 with a byte order mark and CR LF, as Windows PowerShell's `>` writes text.
std::string as_powershell_saves(const std::string& text) {
  std::string saved = "\xff\xfe";
  for (const char letter : text) {
    if (letter == '\n') saved.append("\r\0", 2);
    saved.append({letter, '\0'});
  }
  return saved;
}

class WindowsProgram : public testing::Test {
 protected:
  void SetUp() override {
    const char* program = std::getenv("TBX_WINDOWS_PROGRAM");
    ASSERT_NE(program, nullptr) << "make windows-test builds tbx.exe and names it";
    program_ = "Z:" + std::string(program);
    const char* prefix = std::getenv("TBX_WINE_PREFIX");
    ASSERT_NE(prefix, nullptr);
    folder_ = fs::path(prefix) / "drive_c" / "users" / "Jürgen Groß" / "lab ü";
    fs::remove_all(folder_);
    fs::create_directories(folder_);
  }
  ~WindowsProgram() override {
    std::error_code ignored;
    if (!folder_.empty()) fs::remove_all(folder_, ignored);
  }

  CommandResult tbx(int code, const std::string& line, const std::string& interrupted_at = "") const {
    std::vector<std::string> words = words_of(line);
    words.insert(words.begin(), program_);
    const auto output = LocalTools().run(
        {.tool = "wine",
         .arguments = words,
         .environment = {{"TBX_WINE_FOLDER", folder_.string()}, {"TBX_WINE_INTERRUPT", interrupted_at}},
         .deadline_seconds = 300});
    if (!output) {
      ADD_FAILURE() << output.error().message;
      return {};
    }
    EXPECT_EQ(output->exit_code, code) << "tbx " << line << "\n" << output->out << output->err;
    return {.code = output->exit_code, .out = output->out, .err = output->err};
  }

  std::string read(const std::string& file) const {
    std::ifstream stream(folder_ / file, std::ios::binary);
    return {std::istreambuf_iterator<char>(stream), {}};
  }
  void write(const std::string& file, const std::string& text) const {
    std::ofstream(folder_ / file, std::ios::binary) << text;
  }

  fs::path folder_;

 private:
  const EnvironmentVariable wine_{"TBX_WINE", source_root() + "/tests/windows/wine.sh"};
  std::string program_;
};

TEST_F(WindowsProgram, TbxExeCreatesRepairsAndDestroysASimulatedCluster) {
  tbx(0, "init lab");
  write("cluster.yaml", as_powershell_saves(read("cluster.yaml")));
  tbx(2, "plan cluster.yaml --detailed-exitcode --sim w.json");
  tbx(0, "apply cluster.yaml --yes --sim w.json");
  tbx(0, "plan cluster.yaml --detailed-exitcode --sim w.json");
  tbx(0, "world w.json power-off lab-worker-01");
  EXPECT_TRUE(contains(tbx(2, "drift cluster.yaml --sim w.json").out, "is off, should be running"));
  tbx(0, "apply cluster.yaml --yes --sim w.json");
  tbx(0, "drift cluster.yaml --sim w.json");
  tbx(0, "destroy cluster.yaml --yes --sim w.json");
}

TEST_F(WindowsProgram, ScaleKeepsTheEncodingAndLineEndingsOfTheClusterFile) {
  tbx(0, "init lab");
  const std::string before = read("cluster.yaml");
  write("cluster.yaml", as_powershell_saves(before));
  tbx(0, "scale cluster.yaml workers=2");
  const std::string after = read("cluster.yaml");
  EXPECT_EQ(after.substr(0, 2), "\xff\xfe");
  const auto count = [&](const std::string& part) {
    std::size_t found = 0;
    for (std::size_t at = after.find(part); at != std::string::npos; at = after.find(part, at + 1)) ++found;
    return found;
  };
  EXPECT_EQ(count(std::string("\r\0\n\0", 4)), std::ranges::count(before, '\n'));
}

/// tbx's own scripts drive Hyper-V on a stand-in host. Talos and Kubernetes are simulated.
class WindowsProgramOnAHost : public WindowsProgram {
 protected:
  void SetUp() override {
    if (powershell_engine().empty()) GTEST_SKIP() << no_powershell_engine;
    WindowsProgram::SetUp();
    if (HasFatalFailure()) return;
    host_ = std::make_unique<StandInHost>(folder_ / "host");
    engine_ = std::make_unique<EnvironmentVariable>("TBX_WINE_ENGINE", (folder_ / "host" / "powershell").string());
    const fs::path bridge = fs::path(std::getenv("TBX_WINDOWS_PROGRAM")).parent_path() / "powershell.exe";
    powershell_ = std::make_unique<EnvironmentVariable>("TBX_POWERSHELL", "Z:" + bridge.string());
    put_boot_images(host_->drive() / "iso", "v1.12.4-amd64");  // or they would be fetched
    write("cluster.yaml", R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  talos: {version: v1.12.4}
  hyperv: {path: 'C:\vm', isoPath: 'C:\iso'}
  workers: {count: 1}
  addons: [cilium]
)");
  }

  static constexpr const char* simulated = " --sim w.json --sim-systems talos,kubernetes,helm,access --pace 1000";

  std::unique_ptr<StandInHost> host_;
  std::unique_ptr<EnvironmentVariable> engine_;
  std::unique_ptr<EnvironmentVariable> powershell_;
};

TEST_F(WindowsProgramOnAHost, ASecondApplyFinishesAnInterruptedOne) {
  tbx(130, std::string("apply cluster.yaml --yes") + simulated, "start  create machine");
  tbx(0, std::string("apply cluster.yaml --yes") + simulated);
  tbx(0, std::string("plan cluster.yaml --detailed-exitcode") + simulated);
  tbx(0, std::string("destroy cluster.yaml --yes") + simulated);
}

}  // namespace
}  // namespace tbx::test
