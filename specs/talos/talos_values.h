// Checks a scalar value against the type of a field in Talos' config.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace tbx {

/// Says what the field wants instead of `value`, such as "a whole number". Empty if the value fits, or if tbx can't be
/// sure. `word` is as in TalosField, without a leading *.
std::string wanted_instead(std::string_view word, const nlohmann::json& value);

/// The choices in a word like `auto|off` or `=create|append`. Empty if the field is no enumeration.
std::vector<std::string> choices_of(std::string_view word);

}  // namespace tbx
