// The start of every test program.
#include <gtest/gtest.h>

#include <cstdlib>
#include <iostream>

namespace {

/// Names each skipped test on stderr, and returns their number.
int report_skipped_tests() {
  const testing::UnitTest& all = *testing::UnitTest::GetInstance();
  for (int s = 0; s < all.total_test_suite_count(); ++s) {
    const testing::TestSuite& suite = *all.GetTestSuite(s);
    for (int t = 0; t < suite.total_test_count(); ++t) {
      const testing::TestInfo& test = *suite.GetTestInfo(t);
      if (!test.result()->Skipped()) continue;
      std::cerr << suite.name() << '.' << test.name() << " was skipped, which TBX_NO_SKIPS forbids\n";
    }
  }
  return all.skipped_test_count();
}

}  // namespace

/// With TBX_NO_SKIPS in the environment, a skipped test fails the run: a green run then means that every test ran.
int main(int count, char** words) {
  testing::InitGoogleTest(&count, words);
  const int result = RUN_ALL_TESTS();
  return std::getenv("TBX_NO_SKIPS") != nullptr && report_skipped_tests() > 0 ? EXIT_FAILURE : result;
}
