// Writes a bundle and unpacks it, as on another machine.
#include "providers/support/images/bundle.h"

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class Bundle : public CommandTest {
 protected:
  Bundle() {
    write("disk", std::string(3'000'000, 'd'));
    write("chart", "a chart");
    EXPECT_TRUE(write_bundle({{"host/v1.vhdx", "disk"}, {"charts/0a/cilium.tgz", "chart"}}, "lab.cpio", {}));
  }

  static Result<BundledFiles> unpack() {
    return unpack_bundle("lab.cpio", [](const std::string& name) -> Result<fs::path> { return "there/" + name; }, {});
  }
};

TEST_F(Bundle, UnpackingABundleRestoresItsDiskImageAndChart) {
  const auto files = unpack();
  ASSERT_TRUE(files) << files.error().message;
  EXPECT_EQ(files->size(), 2U);
  EXPECT_EQ(read("there/host/v1.vhdx"), read("disk"));
  EXPECT_EQ(read("there/charts/0a/cilium.tgz"), "a chart");
}

TEST_F(Bundle, UnpackingADamagedBundleFailsAndWritesNoDiskImage) {
  std::string bytes = read("lab.cpio");
  bytes[bytes.find("ddddd")] = 'x';
  write("lab.cpio", bytes);
  const auto files = unpack();
  ASSERT_FALSE(files);
  EXPECT_EQ(files.error().message, "lab.cpio is not a bundle made by tbx fetch, or it is damaged");
  EXPECT_TRUE(fs::is_empty("there/host"));
}

TEST_F(Bundle, ATruncatedBundleOrAFileThatIsNotABundleIsRejected) {
  write("lab.cpio", read("lab.cpio").substr(0, 100'000));
  EXPECT_FALSE(unpack());
  write("lab.cpio", "a text");
  EXPECT_EQ(unpack().error().kind, ErrorKind::malformed_answer);
}

}  // namespace
}  // namespace tbx::test
