// Checks that the real tar reads the archives that tbx writes.
#include "providers/support/files/write_archive.h"

#include "providers/support/tools/local_tools.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

class WriteArchive : public CommandTest {
 protected:
  static std::string tar(const std::vector<std::string>& arguments) {
    const auto output = LocalTools().run({.tool = "tar", .arguments = arguments});
    EXPECT_TRUE(output && output->exit_code == 0) << (output ? output->err : output.error().message);
    return output ? output->out : "";
  }
};

TEST_F(WriteArchive, TarExtractsTheOriginalFilesFromAnArchiveThatTbxWrote) {
  const std::string large(70'000, 'x');
  ASSERT_TRUE(write_archive("r.tar.gz", {{"a.txt", "one\n"}, {"empty", ""}, {"b/large", large}}, 1'750'000'000));
  EXPECT_EQ(tar({"-tzf", "r.tar.gz"}), "a.txt\nempty\nb/large\n");
  EXPECT_EQ(tar({"-xOzf", "r.tar.gz", "a.txt"}), "one\n");
  EXPECT_EQ(tar({"-xOzf", "r.tar.gz", "b/large"}), large);
  EXPECT_TRUE(contains(tar({"-tvzf", "r.tar.gz", "--utc"}), "2025-06-15"));
}

TEST_F(WriteArchive, PackingTheSameFilesGivesAnIdenticalArchive) {
  EXPECT_EQ(pack_archive({{"a", "text"}}, 7), pack_archive({{"a", "text"}}, 7));
}

TEST_F(WriteArchive, WritingAnArchiveToAnInvalidPathFails) {
  write("file", "");
  EXPECT_FALSE(write_archive("file/r.tar.gz", {}, 0));
}

}  // namespace
}  // namespace tbx::test
