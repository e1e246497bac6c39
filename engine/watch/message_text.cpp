#include "engine/watch/message_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "specs/base/text_layout.h"

namespace tbx {

namespace {

constexpr std::string_view ellipsis_sign = "\xE2\x80\xA6";

/// Removes the last character, however many UTF-8 bytes it has.
void shorten(std::string& text) {
  const auto is_inside = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U; };
  while (!text.empty() && is_inside(text.back())) text.pop_back();
  if (!text.empty()) text.pop_back();
}

}  // namespace

std::string fitted(std::string_view text, std::size_t limit, Escape escape) {
  std::string clean = printable(text);
  if (std::string whole = escape(clean); whole.size() <= limit) return whole;
  clean.resize(std::min(clean.size(), limit + 1));
  while (!clean.empty()) {
    shorten(clean);
    std::string shorter = escape(clean) + std::string(ellipsis_sign);
    if (shorter.size() <= limit) return shorter;
  }
  return "";
}

std::string lines_of_things(const Message& message, std::size_t limit, Escape escape, std::string_view mark) {
  constexpr std::size_t room_for_rest = 32;
  constexpr std::size_t longest_name = 100;
  const std::size_t longest_line = (limit - room_for_rest) / std::max<std::size_t>(message.things.size(), 1);
  std::string lines;
  for (const MessageThing& thing : message.things) {
    std::string line = fmt::format("{0}{1}{0}", mark, fitted(thing.name, longest_name, escape));
    const std::size_t taken = line.size() + std::string_view(": \n").size();
    if (!thing.text.empty() && longest_line > taken) line += ": " + fitted(thing.text, longest_line - taken, escape);
    lines += (lines.empty() ? "" : "\n") + line;
  }
  if (message.more_things > 0) lines += fmt::format("{}and {} more", lines.empty() ? "" : "\n", message.more_things);
  return lines;
}

}  // namespace tbx
