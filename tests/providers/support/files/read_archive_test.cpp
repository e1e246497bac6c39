#include "providers/support/files/read_archive.h"

#include <gtest/gtest.h>

#include "providers/support/files/write_archive.h"
#include "tests/support/fakes/downloads/packed_by_tar.h"

namespace tbx {
namespace {

constexpr std::size_t enough = 1U << 20U;
const std::string text = std::string(1000, 'x') + '\0' + "end";

TEST(ReadArchive, AFileIsExtractedFromGnuUstarAndPaxArchives) {
  for (const std::string format : {"gnu", "ustar", "pax"}) {
    const std::string archive = test::packed_by_tar("linux-amd64/helm", text, format);
    EXPECT_EQ(file_in_archive(archive, "linux-amd64/helm", enough), text) << format;
    EXPECT_EQ(file_in_archive(archive, "linux-amd64/help", enough).error().message,
              "the archive has no file linux-amd64/help");
  }
}

TEST(ReadArchive, AFileWhosePathExceedsTheTarNameFieldIsExtracted) {
  const std::string path = std::string(90, 'a') + "/" + std::string(90, 'b');
  EXPECT_EQ(file_in_archive(test::packed_by_tar(path, text, "ustar"), path, enough), text);
}

TEST(ReadArchive, AnArchiveThatUnpacksBeyondTheSizeLimitIsRejected) {
  const std::string archive = test::packed_by_tar("linux-amd64/helm", std::string(enough, 'x'));
  EXPECT_EQ(file_in_archive(archive, "linux-amd64/helm", enough).error().message,
            "the archive is damaged: its data is larger than 1048576 bytes when unpacked, the most that tbx reads");
}

TEST(ReadArchive, ATruncatedTarArchiveIsRejected) {
  const std::string archive = test::packed_by_tar("a/helm", text);
  for (std::size_t size = 0; size < archive.size(); ++size) {
    EXPECT_FALSE(file_in_archive(archive.substr(0, size), "a/helm", enough)) << size;
  }
}

TEST(ReadArchive, DataThatIsNotAGzippedTarArchiveIsRejected) {
  EXPECT_EQ(file_in_archive("<html>", "a/helm", enough).error().message,
            "the archive is damaged: its data is not complete gzip data");
  EXPECT_EQ(file_in_archive(gzip(std::string(2000, 'x')), "a/helm", enough).error().message,
            "the archive is damaged: it contains a file that can't be unpacked");
  EXPECT_FALSE(file_in_archive(gzip(""), "a/helm", enough));
}

}  // namespace
}  // namespace tbx
