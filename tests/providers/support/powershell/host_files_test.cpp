#include "providers/support/powershell/host_files.h"

#include <gtest/gtest.h>

#include "tests/support/environment_variable.h"

namespace tbx::test {
namespace {

#ifndef _WIN32

TEST(HostFile, AWindowsPathMapsToTheFolderOfItsDrive) {
  const EnvironmentVariable drives("TBX_DRIVES", "/drives");
  EXPECT_EQ(LocalHostFiles().local_file(R"(C:\iso\Jürgens Disk.vhdx)"), "/drives/c/iso/Jürgens Disk.vhdx");
  EXPECT_EQ(LocalHostFiles().local_file("d:/a.iso"), "/drives/d/a.iso");
  EXPECT_EQ(LocalHostFiles().local_file("C:\\"), "/drives/c/");
}

TEST(HostFile, APathWithoutADriveLetterIsKept) { EXPECT_EQ(LocalHostFiles().local_file("/iso/a.iso"), "/iso/a.iso"); }

#endif

TEST(HostFile, BuildsTheHostPathOfAFileInTheSameFolder) {
  EXPECT_EQ(host_path_beside(R"(C:\iso\a.raw.zst)", "a.vhdx"), R"(C:\iso\a.vhdx)");
  EXPECT_EQ(host_path_beside("d:/a.raw.zst", "a.vhdx"), "d:/a.vhdx");
}

}  // namespace
}  // namespace tbx::test
