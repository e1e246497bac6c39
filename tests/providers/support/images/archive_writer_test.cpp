// xorriso must be able to read the medium with the container images.
#include "providers/support/images/archive_writer.h"

#include <gtest/gtest.h>

#include <cstdlib>

#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"

namespace tbx::test {
namespace {

class ArchiveMedium : public CommandTest {
 protected:
  void SetUp() override {
    if (std::system("xorriso -version >/dev/null 2>&1") != 0) GTEST_SKIP() << "there is no xorriso here";
  }

  /// Returns what xorriso prints about the medium.
  static std::string seen(const std::string& words) {
    const std::string command = "xorriso -indev medium.iso " + words + " >said 2>&1";
    EXPECT_EQ(std::system(command.c_str()), 0);
    return read("said");
  }
};

TEST_F(ArchiveMedium, AWrittenIsoKeepsLongFileNamesContentsAndItsLabel) {
  const std::string name = "imagecache/manifests/registry.k8s.io/kube-apiserver/digest/sha256-" + std::string(64, 'a');
  write("manifest", "{}");
  write("layer", std::string(3'000'000, 'x'));
  ArchiveWriter medium("medium.iso", ArchiveWriter::Format::iso9660, "TALOS_IMAGES");
  ASSERT_TRUE(medium.add_file("imagecache/blob/sha256-b", "layer", {}));
  ASSERT_TRUE(medium.add_file(name, "manifest", {}));
  ASSERT_TRUE(medium.finish());
  EXPECT_TRUE(contains(seen("-pvd_info"), "TALOS_IMAGES"));
  EXPECT_TRUE(contains(seen("-find / -type f"), "'/" + name + "'"));
  seen("-osirrox on -extract /imagecache/blob/sha256-b back");
  EXPECT_EQ(read("back"), read("layer"));
}

TEST_F(ArchiveMedium, CancellingAnArchiveWriteDoesNotPadTheFileToFullSize) {
  write("layer", "");
  std::filesystem::resize_file("layer", 200'000'000);
  std::stop_source stop;
  stop.request_stop();
  {
    ArchiveWriter bundle("lab.cpio", ArchiveWriter::Format::cpio);
    EXPECT_EQ(bundle.add_file("a", "layer", stop.get_token()).error().kind, ErrorKind::cancelled);
  }
  EXPECT_LT(std::filesystem::file_size("lab.cpio"), 5'000'000U);
}

TEST_F(ArchiveMedium, AnIsoWriteErrorNamesTheUnusableTemporaryFolder) {
  const EnvironmentVariable temporary("TMPDIR", "/is-not-there");
  write("layer", "x");
  ArchiveWriter medium("medium.iso", ArchiveWriter::Format::iso9660, "TALOS_IMAGES");
  const auto written = medium.add_file("a", "layer", {});
  ASSERT_FALSE(written);
  EXPECT_EQ(
      written.error().message,
      "medium.iso can't be written: tbx can't write a temporary file in /is-not-there: No such file or directory. That "
      "folder needs as much free space as the finished file takes. To use another folder, set TMPDIR");
}

TEST_F(ArchiveMedium, AnIsoWriteErrorNamesTheUnreadableInputFile) {
  ArchiveWriter medium("medium.iso", ArchiveWriter::Format::iso9660, "TALOS_IMAGES");
  const auto written = medium.add_file("a", "is-not-there", {});
  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().message, "is-not-there can't be read");
}

}  // namespace
}  // namespace tbx::test
