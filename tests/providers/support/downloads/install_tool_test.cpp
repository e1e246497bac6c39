#include "providers/support/downloads/install_tool.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <iterator>
#include <thread>

#include "providers/support/tools/local_tools.h"
#include "tests/support/fakes/downloads/tool_publisher.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

std::string read(const fs::path& file) {
  std::ifstream stream(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(stream), {}};
}

struct Stage {
  Stage() { publisher.publish("talosctl", "v1.13.12"); }

  Status install(const std::stop_token& stop = {}) {
    const ToolSource source = source_of("talosctl", {1, 13, 12, ""}, this_platform());
    return install_tool(tools, at_mirror(source, publisher.address()).value(), place, stop);
  }

  test::ToolPublisher publisher;
  LocalTools tools;
  test::TemporaryFolder folder;
  fs::path place = folder / "new" / "talosctl-1.13.12";
};

TEST(InstallTool, InstallingAToolWritesAnExecutableAndLeavesNoOtherFile) {
  Stage stage;
  ASSERT_TRUE(stage.install());
  EXPECT_EQ(read(stage.place), test::program_text("talosctl", "v1.13.12"));
  EXPECT_EQ(std::distance(fs::directory_iterator(stage.place.parent_path()), {}), 1);
  EXPECT_EQ(fs::status(stage.place).permissions() & fs::perms::owner_exec, fs::perms::owner_exec);
}

TEST(InstallTool, ACancelledToolDownloadKeepsItsPartialFileAndResumes) {
  Stage stage;
  stage.publisher.breaks_off_after = 400;
  stage.publisher.hangs = true;
  std::stop_source stop;
  const std::jthread user([&] {
    std::error_code ignored;
    while (fs::file_size(draft_of(stage.place), ignored) != 400)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    stop.request_stop();
  });
  EXPECT_EQ(stage.install(stop.get_token()).error().kind, ErrorKind::cancelled);
  EXPECT_FALSE(fs::exists(stage.place));
  EXPECT_EQ(fs::file_size(draft_of(stage.place)), 400U);
  stage.publisher.breaks_off_after = 0;
  EXPECT_TRUE(stage.install());
  EXPECT_TRUE(stage.publisher.asked().back().ends_with(" from 400"));
}

TEST(InstallTool, AnInterruptedToolDownloadResumesAfterTheServerWasBusy) {
  Stage stage;
  stage.publisher.breaks_off_after = 400;
  stage.publisher.refuses_the_rest = 1;
  EXPECT_TRUE(stage.install());
  EXPECT_EQ(std::ranges::count(stage.publisher.asked(), stage.publisher.asked().back()), 1);
  EXPECT_TRUE(stage.publisher.asked().back().ends_with(" from 800"));
}

TEST(InstallTool, AnUnwritableToolsFolderIsReportedBeforeAnyDownload) {
  Stage stage;
  std::ofstream(stage.folder / "new") << "no folder";
  EXPECT_TRUE(stage.install().error().message.find("new can't be written: ") != std::string::npos);
  EXPECT_TRUE(stage.publisher.asked().empty());
}

TEST(InstallTool, InstallingAToolFailsIfTheChecksumListHasNoEntryForIt) {
  Stage stage;
  for (auto& [name, bytes] : stage.publisher.files) bytes = "<html>please log in</html>";
  EXPECT_TRUE(stage.install().error().message.find("has no checksum for talosctl-") != std::string::npos);
}

}  // namespace
}  // namespace tbx
