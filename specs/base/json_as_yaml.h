// JSON for a program that takes it for YAML.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

/// YAML 1.1 knows all of JSON but some characters: U+007F and its like are refused, and U+2028 is a line break, which
/// becomes a space. They are written as `\u2028`, which both read alike.
std::string json_as_yaml(std::string_view json);

}  // namespace tbx
