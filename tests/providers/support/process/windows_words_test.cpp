#include "providers/support/process/windows_words.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

TEST(WindowsWords, ArriveAsTheyAre) {
  // Source: learn.microsoft.com, CommandLineToArgvW.
  EXPECT_EQ(windows_word("get"), "get");
  EXPECT_EQ(windows_word(""), R"("")");
  EXPECT_EQ(windows_word(R"(C:\lab\)"), R"(C:\lab\)");
  EXPECT_EQ(windows_word(R"(C:\my lab\)"), R"("C:\my lab\\")");
  EXPECT_EQ(windows_word(R"(--patch={"a":1})"), R"("--patch={\"a\":1}")");
  EXPECT_EQ(windows_word(R"(a\"b)"), R"("a\\\"b")");
  EXPECT_EQ(windows_word("two\nlines"), "\"two\nlines\"");
}

}  // namespace
}  // namespace tbx
