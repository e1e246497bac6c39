#include "engine/views/plan/shown_change.h"

#include <algorithm>

namespace tbx {
namespace {

bool is_continuation(char byte) { return (static_cast<unsigned char>(byte) & 0xC0) == 0x80; }

/// How many bytes both begin with, up to the beginning of a character.
std::size_t common_beginning(std::string_view left, std::string_view right) {
  const auto [in_left, in_right] = std::ranges::mismatch(left, right);
  auto same = static_cast<std::size_t>(in_left - left.begin());
  const auto is_inside = [&](std::string_view text) { return same < text.size() && is_continuation(text[same]); };
  while (same > 0 && (is_inside(left) || is_inside(right))) --same;
  return same;
}

/// Where to begin, so that some of what both have in common leads to the difference; at a word if one is near.
std::size_t beginning_of_part(std::string_view text, std::size_t difference, std::size_t context) {
  std::size_t begin = difference;
  for (std::size_t columns = 0; begin > 0 && columns < context; ++columns) {
    do --begin;
    while (begin > 0 && is_continuation(text[begin]));
  }
  const std::size_t space = text.substr(0, difference).find(' ', begin);
  return space == std::string_view::npos || space + 1 >= difference ? begin : space + 1;
}

std::string from_there(std::string_view text, std::size_t begin, std::size_t width, const TextStyle& style) {
  if (begin == 0) return shortened(text, width, style);
  const std::string_view dots = ellipsis(style);
  return std::string(dots) + shortened(text.substr(begin), width - display_width(dots), style);
}

}  // namespace

ShownChange shown_change(const Value& from, const Value& to, std::size_t width, const TextStyle& style) {
  std::string left = value_text(from);
  std::string right = value_text(to);
  if (left == right) {
    left = printable(json_of(from));
    right = printable(json_of(to));
  }
  if (display_width(left) <= width && display_width(right) <= width) return {std::move(left), std::move(right)};
  const std::size_t difference = common_beginning(left, right);
  // Where the beginning shows it, the beginning is easier to recognise.
  const bool is_seen = display_width(std::string_view(left).substr(0, difference)) + width / 3 < width;
  const std::size_t begin = is_seen ? 0 : beginning_of_part(left, difference, width / 3);
  return {from_there(left, begin, width, style), from_there(right, begin, width, style)};
}

}  // namespace tbx
