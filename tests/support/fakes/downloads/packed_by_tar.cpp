#include "tests/support/fakes/downloads/packed_by_tar.h"

#include <fstream>

#include "providers/support/tools/local_tools.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx::test {

std::string packed_by_tar(const std::string& path, const std::string& text, const std::string& format) {
  const TemporaryFolder folder;
  const std::filesystem::path file = folder / path;
  std::filesystem::create_directories(file.parent_path());
  std::ofstream(file, std::ios::binary) << text;
  const std::filesystem::path top = *std::filesystem::path(path).begin();
  return LocalTools()
      .run({.tool = "tar",
            .arguments = {"--create", "--gzip", "--format=" + format, "--directory", (folder / "").string(),
                          top.string()}})
      .value()
      .out;
}

}  // namespace tbx::test
