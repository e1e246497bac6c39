// The real tools, for tests that ask them what something means. None of these calls needs a network.
#pragma once

#include <string>

namespace tbx::test {

/// The program that scripts/lab_tools.sh built, or the one in the PATH; empty where there is none.
std::string real_tool(const std::string& name);

/// Why a test is skipped then.
inline constexpr const char* no_real_tool = "it is not there: scripts/lab_tools.sh builds it";

}  // namespace tbx::test
