// Talos' disk image: the host fetches it, tbx unpacks it, and the host copies it for each node.
#include <gtest/gtest.h>

#include <fstream>

#include "providers/hyperv/hyperv_provider.h"
#include "tests/support/fakes/answering_host.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/texts/text_of.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

Status write_medium(const FetchImages& /*wish*/, const ApplyContext& /*context*/, const fs::path& iso,
                    const std::stop_token& /*stop*/) {
  std::ofstream(iso) << "images";
  return {};
}

struct Fetched {
  Fetched() {
    spec.name = "lab";
    host.answers["image-fetch"] = {{"done", true}, {"path", (folder / "v1.12.4-amd64.raw.zst").string()}};
    std::ofstream(folder / "v1.12.4-amd64.raw.zst") << "packed";
  }

  Status apply(const Status& unpacked) {
    HypervProvider provider(host, host, host.files, "_out/lab", where_talos_answers, {},
                            {.unpack_disk = [&](const fs::path& packed, const fs::path& vhdx, const std::stop_token&) {
                              EXPECT_EQ(packed, folder / "v1.12.4-amd64.raw.zst");
                              std::ofstream(vhdx) << "disk";
                              return unpacked;
                            }});
    return provider.apply(DownloadImage{"v1.12.4-amd64.vhdx"}, {spec, found, [](const std::string&) {}}, {});
  }

  test::AnsweringHost host;
  test::TemporaryFolder folder;
  ClusterSpec spec;
  Observed found;
};

TEST(DiskImage, TheUnpackedDiskImageReplacesTheDownload) {
  Fetched stage;
  ASSERT_TRUE(stage.apply({}));
  EXPECT_TRUE(fs::exists(stage.folder / "v1.12.4-amd64.vhdx"));
  EXPECT_FALSE(fs::exists(stage.folder / "v1.12.4-amd64.raw.zst"));
  const nlohmann::json& asked = stage.host.asked.front().arguments;
  EXPECT_EQ(asked.at("url"), "https://github.com/siderolabs/talos/releases/download/v1.12.4/metal-amd64.raw.zst");
  EXPECT_EQ(asked.at("mustVerify"), true);
}

TEST(DiskImage, AHalfUnpackedDiskImageIsNotKept) {
  Fetched stage;
  EXPECT_FALSE(stage.apply(failure(ErrorKind::cancelled, "stopped")));
  EXPECT_FALSE(fs::exists(stage.folder / "v1.12.4-amd64.vhdx"));
  EXPECT_TRUE(fs::exists(stage.folder / "v1.12.4-amd64.raw.zst")) << "the next one goes on from here";
}

/// A host that is another computer: it shares no folder with tbx.
class FilesFarAway : public HostFiles {
 public:
  fs::path local_file(const std::string& path) const override { return folder_ / path.substr(path.rfind('\\') + 1); }
  Result<fs::path> get(const std::string& path, const std::stop_token& /*stop*/) override {
    std::ofstream(local_file(path)) << on_host.at(path);
    return local_file(path);
  }
  Status put(const std::string& path, const std::stop_token& /*stop*/) override {
    on_host[path] = test::text_of(local_file(path));
    return {};
  }
  std::vector<std::string> names_beside(const std::string& /*path*/) override {
    std::vector<std::string> names;
    for (const auto& [path, content] : on_host) names.push_back(local_file(path).filename().string());
    return names;
  }
  void remove(const std::string& path) override { on_host.erase(path); }

  std::map<std::string, std::string> on_host;

 private:
  test::TemporaryFolder folder_;
};

TEST(DiskImage, TheDiskImageAndImageCacheAreCopiedToARemoteHost) {
  Fetched stage;
  FilesFarAway files;
  files.on_host = {{R"(D:\iso\v1.12.4-amd64.raw.zst)", "packed"}, {R"(D:\iso\images-lab-00000000.iso)", "older"}};
  stage.host.answers["image-fetch"] = {{"done", true}, {"path", R"(D:\iso\v1.12.4-amd64.raw.zst)"}};
  stage.host.answers["image-place"] = {{"path", R"(D:\iso\images-lab-0a1b2c3d.iso)"}};
  const auto unpack = [](const fs::path& packed, const fs::path& vhdx, const std::stop_token&) {
    std::ofstream(vhdx) << "un" << test::text_of(packed);
    return Status();
  };
  HypervProvider provider(stage.host, stage.host, files, "_out/lab", where_talos_answers, {}, {unpack, write_medium});
  const ApplyContext context{stage.spec, stage.found, [](const std::string&) {}};
  ASSERT_TRUE(provider.apply(DownloadImage{"v1.12.4-amd64.vhdx"}, context, {}));
  ASSERT_TRUE(provider.apply(FetchImages{"lab", "images-lab-0a1b2c3d", "amd64", "v1.34.1"}, context, {}));
  EXPECT_EQ(files.on_host, (std::map<std::string, std::string>{{R"(D:\iso\images-lab-0a1b2c3d.iso)", "images"},
                                                               {R"(D:\iso\v1.12.4-amd64.vhdx)", "unpacked"}}));
}

TEST(ImageCache, ANewImageCacheIsoReplacesOnlyTheSameClustersOldOne) {
  Fetched stage;
  const fs::path medium = stage.folder / "images-lab-0a1b2c3d.iso";
  stage.host.answers["image-place"] = {{"path", medium.string()}};
  for (const char* name : {"images-lab-00000000.iso", "images-lab-2-00000000.iso", "images-lab-0a.iso.new-999999999"})
    std::ofstream(stage.folder / name) << "x";
  HypervProvider provider(stage.host, stage.host, stage.host.files, "_out/lab", where_talos_answers, {},
                          {.fetch_images = write_medium});
  ASSERT_TRUE(provider.apply(FetchImages{"lab", "images-lab-0a1b2c3d", "amd64", "v1.34.1"},
                             {stage.spec, stage.found, [](const std::string&) {}}, {}));
  EXPECT_TRUE(fs::exists(medium));
  EXPECT_FALSE(fs::exists(stage.folder / "images-lab-00000000.iso"));
  EXPECT_TRUE(fs::exists(stage.folder / "images-lab-2-00000000.iso")) << "it is of another cluster, lab-2";
  EXPECT_FALSE(fs::exists(stage.folder / "images-lab-0a.iso.new-999999999")) << "a killed tbx left it";
}

}  // namespace
}  // namespace tbx
