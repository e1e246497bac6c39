// The real tools, for tests that ask them what something means. None of these calls needs a network.
#pragma once

#include <string>

namespace tbx::test {

/// Returns the path of one of the lab's tools, or an empty text if TBX_LAB_BIN is not set.
std::string real_tool(const std::string& name);

/// The reason for skipping a test without the lab.
inline constexpr const char* no_real_tool = "the real tools are not asked for: make lab";

}  // namespace tbx::test
