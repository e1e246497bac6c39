#include "tests/support/fakes/downloads/boot_images.h"

#include <fstream>

#include <gtest/gtest.h>

#include "providers/support/disks/vhdx_writer.h"

namespace tbx::test {

void put_boot_images(const std::filesystem::path& folder, const std::string& name) {
  std::filesystem::create_directories(folder);
  std::ofstream(folder / (name + ".iso")) << "an image";
  VhdxWriter disk(folder / (name + ".vhdx"));
  disk.append(std::string_view("\0", 1));
  EXPECT_TRUE(disk.finish());
}

}  // namespace tbx::test
