// Pairs wrong keys of a spec with the exact messages that the user gets.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/support/worlds/spec_text.h"

namespace tbx::test {

struct WrongKeys {
  std::string keys;  ///< the YAML below `spec`, starting in line 5 and column 3
  std::vector<std::string> problems;
};

inline void expect_problems(const std::vector<WrongKeys>& cases, const Files& files = {}) {
  for (const WrongKeys& one : cases) EXPECT_EQ(problems_in(one.keys, files), one.problems) << one.keys;
}

}  // namespace tbx::test
