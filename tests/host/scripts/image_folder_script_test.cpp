// Where boot images lie on a host: with the disks, unless the file names a folder, or an earlier tbx left them beside
// it.
#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class ImageFolderScript : public TracedScripts {
 protected:
  void SetUp() override {
    TracedScripts::SetUp();
    if (IsSkipped()) return;
    EXPECT_EQ(say("disk-create"), "created");
  }

  json images(const json& folders) { return ask("observe", folders).at("images"); }

  const json unnamed{{"isoFolder", ""}, {"formerIsoFolder", "C:/lab/iso"}};
};

TEST_F(ImageFolderScript, IsBesideTheDisksWhereTheFileNamesNone) {
  EXPECT_EQ(images(unnamed), json::array());
  put("C/vm/tbx/boot_images/v1-amd64.iso", "an image");
  EXPECT_EQ(images(unnamed), json({"v1-amd64"}));
  EXPECT_EQ(say("machine-create", unnamed), "created");
}

TEST_F(ImageFolderScript, OfAnEarlierTbxIsUsedAsLongAsAnImageIsThere) {
  put("C/lab/iso/v1-amd64.iso", "an image");
  EXPECT_EQ(images(unnamed), json({"v1-amd64"}));
  EXPECT_EQ(ask("image-fetch", unnamed).at("done"), true) << "nothing is fetched again";
  EXPECT_EQ(say("machine-create", unnamed), "created");
}

TEST_F(ImageFolderScript, OnAMappedDriveIsOfNoUse) {
  put("Z/iso/v1-amd64.iso", "an image");
  control({"host", "mappedDrives=Z"});
  expect_thrown("Z:\\iso\\v1-amd64.iso' not found", "machine-create", {{"isoFolder", "Z:\\iso"}});
}

}  // namespace
}  // namespace tbx::test
