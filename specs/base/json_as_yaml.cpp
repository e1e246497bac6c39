#include "specs/base/json_as_yaml.h"

#include <fmt/format.h>

namespace tbx {

namespace {

/// The character at the beginning, where YAML takes it for something else; 0 for any other. Such a one stands in texts
/// only, since JSON has none elsewhere.
char32_t special_at(std::string_view text) {
  const auto byte = [&](std::size_t at) { return at < text.size() ? static_cast<unsigned char>(text[at]) : 0U; };
  if (byte(0) == 0x7F) return 0x7F;
  if (byte(0) == 0xC2 && byte(1) < 0xA0) return byte(1);
  if (byte(0) == 0xE2 && byte(1) == 0x80 && (byte(2) == 0xA8 || byte(2) == 0xA9)) return 0x2000 + byte(2) - 0x80;
  if (byte(0) == 0xEF && byte(1) == 0xBB && byte(2) == 0xBF) return 0xFEFF;
  if (byte(0) == 0xEF && byte(1) == 0xBF && byte(2) >= 0xBE) return 0xFFC0 + byte(2) - 0x80;
  return 0;
}

std::size_t length_of(char32_t character) { return character < 0x80 ? 1 : character < 0x800 ? 2 : 3; }

}  // namespace

std::string json_as_yaml(std::string_view json) {
  std::string yaml;
  yaml.reserve(json.size());
  while (!json.empty()) {
    const char32_t special = special_at(json);
    if (special == 0) {
      yaml += json.front();
      json.remove_prefix(1);
      continue;
    }
    yaml += fmt::format("\\u{:04x}", static_cast<unsigned>(special));
    json.remove_prefix(length_of(special));
  }
  return yaml;
}

}  // namespace tbx
