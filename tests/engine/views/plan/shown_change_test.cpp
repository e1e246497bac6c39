// Long values that changed: the part that differs is what is shown.
#include "engine/views/plan/shown_change.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace tbx {
namespace {

using nlohmann::json;

struct Row {
  json from;
  json to;
  std::string shown;
};

TEST(ShownChange, HoldsThePartThatDiffers) {
  const std::string backup = "set -eu; echo starting the nightly backup; rsync -a /data /backup; keep ";
  const std::string long_text(60, 'x');
  for (const Row& row : std::vector<Row>{
           {2, 4, "2 -> 4"},
           {"a", nullptr, "a -> (none)"},
           {"1024", 1024, "\"1024\" -> 1024"},
           {"true", true, "\"true\" -> true"},
           {"", nullptr, "\"\" -> (none)"},
           {backup + "14", backup + "30", "…keep 14 -> …keep 30"},
           {backup + "14 and more of it", backup + "30 and more of it", "…keep 14 and more o… -> …keep 30 and more o…"},
           {long_text + "a", long_text + "b", "…xxxxxxa -> …xxxxxxb"},
           {long_text, long_text + "b", "…xxxxxx -> …xxxxxxb"},
           {"one " + long_text, "two " + long_text, "one xxxxxxxxxxxxxxx… -> two xxxxxxxxxxxxxxx…"},
           {long_text + "ä", long_text + "ö", "…xxxxxxä -> …xxxxxxö"},
           {{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}, {1, 2, 3, 4, 5, 6, 7, 8, 9, 11}, "…,8,9,10] -> …,8,9,11]"},
           {"short", long_text, "short -> xxxxxxxxxxxxxxxxxxx…"}}) {
    const ShownChange shown = shown_change(value_of_json(row.from.dump()), value_of_json(row.to.dump()), 20, {});
    EXPECT_EQ(shown.from + " -> " + shown.to, row.shown);
  }
}

}  // namespace
}  // namespace tbx
