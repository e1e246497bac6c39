// Numbers of a release that an upgrade leaves as they live: Helm asks tbx to put them into what the chart renders.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

struct CarriedNumber {
  std::string field;         ///< as AcceptedField names it
  nlohmann::json live = {};  ///< 3, "500m"
  bool operator==(const CarriedNumber&) const = default;
};

std::string carried_to_json(const std::vector<CarriedNumber>& numbers, const std::string& namespace_name);

/// What Helm's post-renderer does: the same manifest with these numbers, each beside a note of what the chart says.
/// `carried`: as carried_to_json wrote it. What the chart no longer renders is left out. malformed_answer where either
/// text can't be read.
Result<std::string> with_carried_numbers(std::string_view manifest, std::string_view carried);

/// Puts back what the chart says, by that note.
void take_carried_back(nlohmann::json& object);

/// The number of a field within the object that the field names; empty where there is none. `field` names another
/// object: empty.
std::optional<nlohmann::json> number_at(const nlohmann::json& object, std::string_view field);

/// `tbx` is called with it by Helm, and with the name of the file that holds the numbers.
inline constexpr std::string_view carry_word = "--carry-numbers";

}  // namespace tbx
