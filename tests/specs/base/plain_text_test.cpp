#include "specs/base/plain_text.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

TEST(PlainText, SplittingLinesIgnoresATrailingNewline) {
  EXPECT_EQ(split_lines("a\nb\n"), (std::vector<std::string_view>{"a", "b"}));
  EXPECT_EQ(split_lines("a\nb"), (std::vector<std::string_view>{"a", "b"}));
  EXPECT_TRUE(split_lines("").empty());
}

TEST(PlainText, SplittingLinesKeepsEmptyLinesAndCarriageReturns) {
  EXPECT_EQ(split_lines("\na\r\n\n"), (std::vector<std::string_view>{"", "a\r", ""}));
}

TEST(PlainText, TrimmingRemovesOnlyLeadingAndTrailingWhitespace) {
  EXPECT_EQ(trimmed(" \ta b\r\n"), "a b");
  EXPECT_EQ(trimmed(" \r\n"), "");
  EXPECT_EQ(trimmed(""), "");
}

TEST(PlainText, TrimmingRemovesOnlyTheGivenCharacters) { EXPECT_EQ(trimmed(" \ta\n ", " "), "\ta\n"); }

}  // namespace
}  // namespace tbx
