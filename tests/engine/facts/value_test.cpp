// Values of changed fields, and the JSON that stands for them.
#include "engine/facts/value.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

TEST(Value, AFieldValueSurvivesAJsonRoundTripByteForByte) {
  struct Row {
    const char* json;
    Value value;
  };
  for (const Row& row : std::vector<Row>{{"null", Unset{}},
                                         {"true", true},
                                         {"-7", -7},
                                         {"\"off\"", "off"},
                                         {"\"1024\"", "1024"},
                                         {R"("a\nb")", "a\nb"},
                                         {R"("\u00e4")", JsonText{R"("\u00e4")"}},
                                         {"007", JsonText{"007"}},
                                         {"1.50", JsonText{"1.50"}},
                                         {"99999999999999999999", JsonText{"99999999999999999999"}},
                                         {R"([1, "a"])", JsonText{R"([1, "a"])"}},
                                         {"\"", JsonText{"\""}},
                                         {"", JsonText{""}}}) {
    EXPECT_EQ(value_of_json(row.json), row.value) << row.json;
    EXPECT_EQ(json_of(row.value), row.json);
  }
}

TEST(Value, FieldValuesAreFormattedAsReadableText) {
  EXPECT_EQ(value_text(Unset{}), "(none)");
  EXPECT_EQ(value_text(Existence::absent), "absent");
  EXPECT_EQ(value_text("off"), "off");
  EXPECT_EQ(value_text(""), "\"\"");
  EXPECT_EQ(value_text(in_mebibytes(4096)), "4Gi");
  EXPECT_EQ(value_text(in_gibibytes(20)), "20Gi");
  EXPECT_EQ(value_text(JsonText{"[1,2]"}), "[1,2]");
}

TEST(Value, TheJsonFieldNameOfASizeIncludesItsUnit) {
  EXPECT_EQ(json_of(in_mebibytes(4096)), "4096");
  EXPECT_EQ(json_field("memory", in_mebibytes(2048), in_mebibytes(4096)), "memoryMiB");
  EXPECT_EQ(json_field("disk", Unset{}, in_gibibytes(20)), "diskGiB");
  EXPECT_EQ(json_field("cpus", 2, 4), "cpus");
}

TEST(Value, AnAbsentValueDiffersFromTheStringAbsent) {
  EXPECT_EQ(json_of(Existence::absent), "\"absent\"");
  EXPECT_TRUE(is_absent(Existence::absent));
  EXPECT_FALSE(is_absent("absent"));
  EXPECT_FALSE(is_absent(Unset{}));
}

}  // namespace
}  // namespace tbx
