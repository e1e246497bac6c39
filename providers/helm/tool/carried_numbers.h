// Keeps a release's live numbers through an upgrade: Helm calls tbx, which puts them into the rendered manifest.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

struct CarriedNumber {
  std::string field;         ///< the field's name, as in AcceptedField
  nlohmann::json live = {};  ///< the live value, such as 3 or "500m"
  bool operator==(const CarriedNumber&) const = default;
};

std::string carried_to_json(const std::vector<CarriedNumber>& numbers, const std::string& namespace_name);

/// Does the work of Helm's post-renderer: puts the numbers into the manifest, and notes the chart's original numbers in
/// an annotation. `carried` comes from carried_to_json(). Fields that the chart no longer renders are skipped. The
/// error is malformed_answer if either text can't be parsed.
Result<std::string> with_carried_numbers(std::string_view manifest, std::string_view carried);

/// Restores the chart's original numbers from that annotation.
void take_carried_back(nlohmann::json& object);

/// Returns the number in this field of the object. The result is empty if the field holds no number, or belongs to
/// another object.
std::optional<nlohmann::json> number_at(const nlohmann::json& object, std::string_view field);

/// Helm calls tbx with this flag, followed by the name of the file that holds the numbers.
inline constexpr std::string_view carry_word = "--carry-numbers";

}  // namespace tbx
