#include "specs/base/json_text.h"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

namespace tbx {

bool needs_no_escapes(std::string_view text) {
  // A table, since every byte of a plan in JSON passes here.
  static constexpr auto is_plain = [] {
    std::array<bool, 256> table{};
    for (std::size_t letter = ' '; letter <= '~'; ++letter) table[letter] = letter != '"' && letter != '\\';
    return table;
  }();
  return std::all_of(text.begin(), text.end(),
                     [](char letter) { return is_plain[static_cast<unsigned char>(letter)]; });
}

std::string json_text(std::string_view text) {
  if (needs_no_escapes(text)) {
    std::string quoted;
    quoted.reserve(text.size() + 2);
    return quoted.append(1, '"').append(text).append(1, '"');
  }
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string json_text(std::int64_t number) { return std::to_string(number); }

std::string json_text(bool value) { return value ? "true" : "false"; }

}  // namespace tbx
