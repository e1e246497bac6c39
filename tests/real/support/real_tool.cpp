#include "tests/real/support/real_tool.h"

#include "tests/support/lab/background_program.h"

namespace tbx::test {

std::string real_tool(const std::string& name) {
  return lab_programs().empty() ? "" : (lab_programs() / name).string();
}

}  // namespace tbx::test
