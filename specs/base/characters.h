// Decodes the characters of UTF-8 text, and measures their width in a terminal.
#pragma once

#include <cstddef>
#include <string_view>

namespace tbx {

struct Character {
  char32_t code = 0;
  std::size_t bytes = 1;
  bool valid = false;
};

/// Overlong forms, surrogates and truncated sequences are invalid (RFC 3629). The result is then U+FFFD, one byte long.
Character character_at(std::string_view text, std::size_t at);

/// Whether the character can reverse or hide text, so that tbx must never print it as it is.
bool is_control(char32_t code);

/// The character's width: 0 for combining marks, 2 for East Asian wide forms and emoji, else 1.
std::size_t columns_of(char32_t code);

}  // namespace tbx
