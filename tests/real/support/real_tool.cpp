#include "tests/real/support/real_tool.h"

#include <filesystem>

#include "providers/support/tools/local_tools.h"
#include "tests/support/places.h"

namespace tbx::test {

std::string real_tool(const std::string& name) {
  LocalTools tools;
  const auto folder = tools.run({.tool = "bash", .arguments = {source_root() + "/scripts/lab_tools.sh", "print"}});
  if (folder && folder->exit_code == 0) {
    const std::string program = folder->out.substr(0, folder->out.find('\n')) + "/" + name;
    if (std::filesystem::exists(program)) return program;
  }
  return find_tool(name).string();
}

}  // namespace tbx::test
