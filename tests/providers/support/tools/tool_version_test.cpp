// Finding the version in the output of each tool.
#include "providers/support/tools/tool_version.h"

#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"

namespace tbx::test {
namespace {

TEST(ToolVersion, TheVersionIsFoundInEachToolsOutput) {
  EXPECT_EQ(version_in("Client v1.12.6\n"), "v1.12.6");
  EXPECT_EQ(version_in("v3.19.2+g8766e71"), "v3.19.2");
  EXPECT_EQ(version_in(R"({"clientVersion":{"major":"1","minor":"35","gitVersion":"v1.35.0","goVersion":"go1.25"}})"),
            "v1.35.0");
  EXPECT_EQ(version_in("v4.1"), "v4.1.0");
  EXPECT_EQ(version_in("no version at all 1.2"), "");
}

TEST(ToolVersion, TheErrorForAMissingToolNamesItsEnvironmentVariable) {
  const EnvironmentVariable nowhere("PATH", "/nowhere");
  EXPECT_EQ(ask_version("kubectl", {"version"}).problem,
            "kubectl was not found: install it with `tbx tools --install`, or set TBX_KUBECTL to its path");
}

}  // namespace
}  // namespace tbx::test
