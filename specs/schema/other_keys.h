// Maps the names that other tools use for a key to tbx's name.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace tbx {

/// tbx's name for `key`, such as "cpus" for "cores". Empty if no name in `known` matches.
std::string key_known_as(std::string_view key, std::span<const std::string> known);

}  // namespace tbx
