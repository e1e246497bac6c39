#include "specs/base/text_layout.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "specs/base/characters.h"
#include "specs/base/two_columns.h"

namespace tbx {
namespace {

bool is_plain(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char letter) { return letter >= ' ' && letter <= '~'; });
}

/// How many bytes fit into `width` columns; at least one character.
std::size_t bytes_within(std::string_view text, std::size_t width) {
  std::size_t used = 0;
  std::size_t at = 0;
  while (at < text.size()) {
    const Character next = character_at(text, at);
    used += columns_of(next.code);
    if (used > width && at > 0) break;
    at += next.bytes;
  }
  return at;
}

/// Where each of the numbered steps after ": " begins; empty: the text has none.
std::vector<std::size_t> starts_of_steps(std::string_view text) {
  constexpr std::string_view first = ": 1. ";
  std::vector<std::size_t> starts;
  std::size_t at = text.find(first);
  if (at != std::string_view::npos) ++at;  // at the space before the number, as for those that follow
  while (at != std::string_view::npos) {
    starts.push_back(at + 1);
    at = text.find(fmt::format(" {}. ", starts.size() + 1), at + 1);
  }
  return starts.size() > 1 ? starts : std::vector<std::size_t>();
}

/// The text without the colours of painted(), which take no columns.
std::string without_ink(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t escape = std::min(text.find('\x1b', at), text.size());
    plain += text.substr(at, escape - at);
    at = std::min(text.find('m', escape), text.size() - 1) + 1;
    if (escape == text.size()) break;
  }
  return plain;
}

std::string_view escape_of(Ink ink) {
  switch (ink) {
    case Ink::plain:
      return "";
    case Ink::bold:
      return "\x1b[1m";
    case Ink::dim:
      return "\x1b[2m";
    case Ink::green:
      return "\x1b[32m";
    case Ink::yellow:
      return "\x1b[33m";
    case Ink::red:
      return "\x1b[31m";
    case Ink::magenta:
      return "\x1b[35m";
    case Ink::cyan:
      return "\x1b[36m";
    case Ink::alarm:
      return "\x1b[1;37;41m";
  }
  return "";
}

}  // namespace

std::string painted(Ink ink, std::string_view text, const TextStyle& style) {
  if (!style.colour || ink == Ink::plain || text.empty()) return std::string(text);
  return fmt::format("{}{}\x1b[0m", escape_of(ink), text);
}

std::string printable(std::string_view text) {
  if (is_plain(text)) return std::string(text);
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const Character next = character_at(text, at);
    if (!next.valid)
      out += "\xEF\xBF\xBD";
    else if (is_control(next.code))
      out += ' ';
    else
      out += text.substr(at, next.bytes);
    at += next.bytes;
  }
  return out;
}

std::size_t display_width(std::string_view text) {
  if (is_plain(text)) return text.size();
  std::size_t width = 0;
  for (std::size_t at = 0; at < text.size();) {
    const Character next = character_at(text, at);
    width += columns_of(next.code);
    at += next.bytes;
  }
  return width;
}

std::string padded(std::string text, std::size_t width) {
  const std::size_t used = display_width(text);
  if (used < width) text.append(width - used, ' ');
  return text;
}

std::string shortened(std::string_view text, std::size_t width, const TextStyle& style) {
  if (display_width(text) <= width) return std::string(text);
  const std::size_t kept = width - std::min(width, display_width(ellipsis(style)));
  return std::string(text.substr(0, bytes_within(text, kept))) + std::string(ellipsis(style));
}

std::string short_id(std::string_view id) {
  constexpr std::size_t digits = 8;
  return std::string(id.substr(0, digits));
}

std::string numbered_steps(const std::vector<std::string>& steps) {
  std::string text;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    text += fmt::format("{}{}. {}", i == 0 ? "" : "; ", i + 1, steps[i]);
  }
  return text;
}

std::vector<std::string> wrapped(std::string_view text, std::size_t width) {
  const std::vector<std::size_t> steps = starts_of_steps(text);
  std::vector<std::string> lines(1);
  std::size_t used = 0;
  for (std::size_t at = 0; at < text.size();) {
    if (text[at] == ' ') {
      ++at;
      continue;
    }
    const std::size_t end = std::min(text.find(' ', at), text.size());
    std::string_view word = text.substr(at, end - at);
    const bool begins_step = std::binary_search(steps.begin(), steps.end(), at);
    at = end;
    // The text decides whether a line is empty, not its width: some characters take no columns.
    if (!lines.back().empty() && (begins_step || used + 1 + display_width(word) > width)) {
      lines.emplace_back();
      used = 0;
    }
    for (; lines.back().empty() && display_width(word) > width; lines.emplace_back()) {
      const std::size_t cut = bytes_within(word, width);
      lines.back() = word.substr(0, cut);
      word.remove_prefix(cut);
    }
    const bool follows = !lines.back().empty();
    if (follows) lines.back() += ' ';
    used += (follows ? 1 : 0) + display_width(word);
    lines.back() += word;
  }
  return lines;
}

void append_wrapped(std::string& out, std::string_view first, std::string_view text, const TextStyle& style, Ink ink) {
  constexpr std::size_t narrowest = 20;
  const std::size_t indent = display_width(without_ink(first));
  const auto width = static_cast<std::size_t>(style.width);
  out += first;
  bool is_first = true;
  for (const std::string& line : wrapped(text, width > indent + narrowest ? width - indent : narrowest)) {
    if (!is_first) out.append(indent, ' ');
    is_first = false;
    out += painted(ink, line, style);
    out += '\n';
  }
}

std::string_view ellipsis(const TextStyle& style) { return style.ascii ? "..." : "…"; }

std::string_view arrow(const TextStyle& style) { return style.ascii ? "->" : "→"; }

std::string counted(std::size_t count, std::string_view noun, std::string_view plural) {
  if (count == 1) return fmt::format("1 {}", noun);
  return plural.empty() ? fmt::format("{} {}s", count, noun) : fmt::format("{} {}", count, plural);
}

std::string as_sentence(std::string text) {
  const bool is_open = !text.empty() && std::string_view(".!?").find(text.back()) == std::string_view::npos;
  return is_open ? text + '.' : text;
}

std::string duration_text(double seconds) {
  const auto whole = static_cast<long long>(std::llround(std::max(0.0, seconds)));
  if (whole < 60) return fmt::format("{} s", whole);
  if (whole < 3600)
    return whole % 60 == 0 ? fmt::format("{} min", whole / 60) : fmt::format("{} min {} s", whole / 60, whole % 60);
  return fmt::format("{} h {} min", whole / 3600, whole % 3600 / 60);
}

std::string two_columns(const std::vector<TextRow>& rows, int width) {
  constexpr std::size_t between = 2;
  constexpr std::size_t narrowest = 4;
  const auto room = static_cast<std::size_t>(std::max(width, 20));
  const auto fits = [&](const TextRow& row) { return display_width(row.left) <= room * 2 / 5; };
  std::size_t column = narrowest;
  for (const TextRow& row : rows) {
    if (fits(row) && !row.right.empty()) column = std::max(column, display_width(row.left));
  }
  const std::string indent(between, ' ');
  std::string text;
  for (const TextRow& row : rows) {
    const bool is_beside = !row.right.empty() && fits(row);
    if (is_beside) {
      append_wrapped(text, indent + padded(row.left, column) + indent, row.right, {.width = width});
      continue;
    }
    std::string_view before = indent;
    const std::string further(between + narrowest, ' ');
    for (const std::string& line : wrapped(row.left, room - further.size())) {
      text.append(before).append(line) += '\n';
      before = further;
    }
    if (!row.right.empty()) {
      append_wrapped(text, std::string(column + 2 * between, ' '), row.right, {.width = width});
    }
  }
  return text;
}

}  // namespace tbx
