// The characters of UTF-8 text: what they are, and how much room a terminal gives them.
#pragma once

#include <cstddef>
#include <string_view>

namespace tbx {

struct Character {
  char32_t code = 0;
  std::size_t bytes = 1;
  bool valid = false;
};

/// Overlong forms, surrogates and cut sequences are not valid (RFC 3629): then one byte is taken, as U+FFFD.
Character character_at(std::string_view text, std::size_t at);

/// Turns text around or hides it: never shown as it is.
bool is_control(char32_t code);

/// 0 for combining marks, 2 for East Asian wide forms and emoji.
std::size_t columns_of(char32_t code);

}  // namespace tbx
