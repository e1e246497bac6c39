#include "specs/base/json_place.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

TEST(JsonPlace, AJsonLookupFollowsKeysToANestedValue) {
  const auto pod = nlohmann::json::parse(R"({"spec": {"node": "cp-01", "priority": 7}})");
  EXPECT_EQ(text_at(pod, {"spec", "node"}), "cp-01");
  EXPECT_EQ(number_at(pod, {"spec", "priority"}), 7);
  EXPECT_EQ(&at(pod, {}), &pod);
}

TEST(JsonPlace, AJsonLookupGivesNullForAMissingKeyOrANonObjectParent) {
  const auto pod = nlohmann::json::parse(R"({"name": "web", "ports": [80]})");
  EXPECT_TRUE(at(pod, {"spec", "node"}).is_null());
  EXPECT_TRUE(at(pod, {"name", "first"}).is_null());
  EXPECT_TRUE(at(pod, {"ports", "0"}).is_null());
}

TEST(JsonPlace, AJsonLookupGivesTheDefaultForAValueOfAnotherType) {
  const auto pod = nlohmann::json::parse(R"({"name": "web", "priority": 7})");
  EXPECT_EQ(text_at(pod, {"priority"}), "");
  EXPECT_EQ(number_at(pod, {"name"}, -1), -1);
}

}  // namespace
}  // namespace tbx
