// qemu-img must read from a virtual disk what tbx wrote into it.
#include "providers/support/disks/vhdx_writer.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>

#include "providers/support/disks/unpack_disk.h"
#include "providers/support/disks/vhdx_places.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t mebibyte = 1U << 20U;

std::string read(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

void write(const fs::path& file, const std::string& bytes) { std::ofstream(file, std::ios::binary) << bytes; }

/// 70 MiB in three blocks: data at the beginning, none in the middle, and a few bytes at the end, which is no whole
/// MiB.
std::string small_disk() {
  std::string disk(70 * mebibyte - 512, '\0');
  for (std::size_t i = 0; i < 3 * mebibyte; ++i) disk[i] = static_cast<char>(i * 31 / 7);
  disk.replace(disk.size() - 8, 8, "the end.");
  return disk;
}

class VhdxDisk : public testing::Test {
 protected:
  void SetUp() override {
    if (std::system("qemu-img --version >/dev/null 2>&1") != 0) GTEST_SKIP() << "there is no qemu-img here";
  }

  fs::path place(const char* name) const { return folder_ / name; }

  /// Returns the output of qemu-img, and expects exit code 0.
  std::string qemu(const std::string& arguments) const {
    const std::string command = "qemu-img " + arguments + " >" + place("said").string() + " 2>&1";
    EXPECT_EQ(std::system(command.c_str()), 0) << read(place("said"));
    return read(place("said"));
  }

  nlohmann::json info(const fs::path& disk) const {
    return nlohmann::json::parse(qemu("info --output json " + disk.string()));
  }

  std::string raw_of(const fs::path& disk) const {
    qemu("convert -O raw " + disk.string() + " " + place("raw").string());
    return read(place("raw"));
  }

 private:
  const test::TemporaryFolder folder_;
};

TEST_F(VhdxDisk, AWrittenVhdxHoldsItsDataAndAllocatesNoEmptyBlocks) {
  const std::string disk = small_disk();
  VhdxWriter writer(place("a.vhdx"));
  for (std::size_t at = 0; at < disk.size(); at += 100'000) writer.append(std::string_view(disk).substr(at, 100'000));
  ASSERT_TRUE(writer.finish());
  EXPECT_EQ(info(place("a.vhdx"))["format"], "vhdx");
  EXPECT_EQ(info(place("a.vhdx"))["virtual-size"], 70 * mebibyte);
  qemu("check " + place("a.vhdx").string());
  EXPECT_EQ(raw_of(place("a.vhdx")).substr(0, disk.size()), disk);
  EXPECT_EQ(fs::file_size(place("a.vhdx")), (20 + 2 * 32) * mebibyte) << "two blocks of three have data";
}

TEST_F(VhdxDisk, AFullVhdxBlockKeepsItsLastByte) {
  const std::string disk(32 * mebibyte, 'x');
  VhdxWriter writer(place("a.vhdx"));
  writer.append(disk);
  ASSERT_TRUE(writer.finish());
  EXPECT_EQ(raw_of(place("a.vhdx")).substr(disk.size() - 8), "xxxxxxxx");
}

TEST_F(VhdxDisk, AVhdxStaysValidAfterItsSizeAndIdAreOverwritten) {
  VhdxWriter writer(place("a.vhdx"));
  writer.append(small_disk());
  ASSERT_TRUE(writer.finish());
  constexpr std::uint64_t size = 20ULL << 30U;
  std::fstream copy(place("a.vhdx"), std::ios::binary | std::ios::in | std::ios::out);
  copy.seekp(vhdx_size_place).write(reinterpret_cast<const char*>(&size), sizeof(size));
  copy.seekp(vhdx_id_place).write("another identity", 16);
  copy.close();
  EXPECT_EQ(info(place("a.vhdx"))["virtual-size"], size);
  qemu("check " + place("a.vhdx").string());
}

TEST_F(VhdxDisk, AnUnfinishedVhdxIsNotRecognizedAsAVirtualDisk) {
  {
    VhdxWriter writer(place("a.vhdx"));
    writer.append(small_disk());
  }
  EXPECT_EQ(info(place("a.vhdx"))["format"], "raw") << "only a finished one is a virtual disk to anybody";
}

TEST_F(VhdxDisk, AFailedVhdxWriteNamesThePath) {
  VhdxWriter writer(place("no/such/folder.vhdx"));
  writer.append("x");
  const Status finished = writer.finish();
  ASSERT_FALSE(finished);
  EXPECT_EQ(finished.error().message.find(place("no").string()), 0U) << finished.error().message;
}

class UnpackDisk : public VhdxDisk {
 protected:
  void SetUp() override {
    VhdxDisk::SetUp();
    if (std::system("zstd --version >/dev/null 2>&1") != 0) GTEST_SKIP() << "there is no zstd here";
    write(place("disk"), small_disk());
    ASSERT_EQ(std::system(("zstd -q -19 " + place("disk").string() + " -o " + place("disk.zst").string()).c_str()), 0);
  }
};

TEST_F(UnpackDisk, UnpackingAZstdDiskImageGivesAVhdxWithTheSameData) {
  ASSERT_TRUE(unpack_disk(place("disk.zst"), place("a.vhdx"), {}));
  EXPECT_EQ(raw_of(place("a.vhdx")).substr(0, small_disk().size()), small_disk());
}

TEST_F(UnpackDisk, ATruncatedOrDamagedDiskImageIsRejected) {
  const std::string packed = read(place("disk.zst"));
  write(place("half.zst"), packed.substr(0, packed.size() / 2));
  std::string damaged = packed;
  damaged[packed.size() / 2] ^= 1;
  write(place("damaged.zst"), damaged);
  for (const char* file : {"half.zst", "damaged.zst"}) {
    const Status unpacked = unpack_disk(place(file), place("a.vhdx"), {});
    ASSERT_FALSE(unpacked) << file;
    EXPECT_EQ(unpacked.error().kind, ErrorKind::malformed_answer) << unpacked.error().message;
    EXPECT_EQ(info(place("a.vhdx"))["format"], "raw") << file;
  }
}

/// Only scripts/boot_disk_image.sh runs this test: it names the files, and starts a machine from the result.
TEST_F(VhdxDisk, DISABLED_UnpacksTheDiskImageNamedByEnvironmentVariables) {
  const char* packed = std::getenv("TBX_PACKED_DISK");
  const char* disk = std::getenv("TBX_VIRTUAL_DISK");
  ASSERT_TRUE(packed != nullptr && disk != nullptr);
  const Status unpacked = unpack_disk(packed, disk, {});
  EXPECT_TRUE(unpacked) << unpacked.error().message;
}

}  // namespace
}  // namespace tbx
