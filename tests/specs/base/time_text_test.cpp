#include "specs/base/time_text.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

TEST(TimeText, ATimestampSurvivesFormattingAndParsing) {
  for (const auto& [seconds, text] : {std::pair<std::int64_t, const char*>{0, "1970-01-01T00:00:00Z"},
                                      {951782399, "2000-02-28T23:59:59Z"},
                                      {951782400, "2000-02-29T00:00:00Z"},
                                      {1798103520, "2026-12-24T09:12:00Z"}}) {
    EXPECT_EQ(time_text(seconds), text);
    EXPECT_EQ(time_from_text(text), seconds);
  }
}

TEST(TimeText, TimestampParsingRejectsOtherFormatsAndInvalidDates) {
  for (const char* text : {"", "2026-12-24", "2026-12-24T09:12:00", "2026-12-24 09:12:00Z", "2026-13-24T09:12:00Z",
                           "2026-02-30T09:12:00Z", "2026-12-24T24:12:00Z", "2026-12-24T09:12:00+01:00"}) {
    EXPECT_EQ(time_from_text(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace tbx
