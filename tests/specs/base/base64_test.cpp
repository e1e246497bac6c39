#include "specs/base/base64.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

TEST(Base64, GivesTheBytesThatATextStandsFor) {
  EXPECT_EQ(from_base64(""), "");
  EXPECT_EQ(from_base64("YQ=="), "a");
  EXPECT_EQ(from_base64("YW55IGNhcm5hbCBwbGVhcw=="), "any carnal pleas");
  EXPECT_EQ(from_base64("AP8KgA=="), std::string("\0\xFF\n\x80", 4));
}

TEST(Base64, EncodingPadsAndUsesTheStandardAlphabet) {
  EXPECT_EQ(to_base64(""), "");
  EXPECT_EQ(to_base64("a"), "YQ==");
  EXPECT_EQ(to_base64("\xFB\xFF"), "+/8=");
}

TEST(Base64, OverlooksLineEndsAndNothingElse) {
  EXPECT_EQ(from_base64("YW55\r\nIGNh cm5h\n"), "any carna");
  EXPECT_EQ(from_base64("YW55*"), std::nullopt);
  EXPECT_EQ(from_base64("YW5"), std::nullopt) << "cut short";
}

}  // namespace
}  // namespace tbx
