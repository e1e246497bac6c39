#include "engine/views/page/html.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdint>

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <sodium.h>

#include "specs/base/base64.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

struct Symbol {
  Sign sign;
  std::string_view css_class;
  std::string_view path;  ///< an SVG path in a 16 x 16 box
};

constexpr std::array symbols{
    Symbol{Sign::busy, "busy", "M5.5 3.8l6.5 4.2-6.5 4.2z"},
    Symbol{Sign::later, "later", "M8 4.8V8l2.2 1.6M8 2.2a5.8 5.8 0 1 0 .01 0"},
    Symbol{Sign::ok, "ok", "M3.5 8.5l3 3 6-7"},
    Symbol{Sign::differs, "differs", "M3 6h10M3 10h10M10.5 2.5l-5 11"},
    Symbol{Sign::down, "down", "M4 4l8 8M12 4l-8 8"},
    Symbol{Sign::unknown, "unknown", "M5.5 6a2.5 2.5 0 1 1 3.4 2.3c-.6.3-.9.7-.9 1.4M8 12.4v.3"},
    Symbol{Sign::absent, "new", "M8 3v10M3 8h10"},
    Symbol{Sign::asleep, "asleep", "M12.5 9.8A5.2 5.2 0 0 1 6.2 3.5a5 5 0 1 0 6.3 6.3z"},
    Symbol{Sign::refused, "refused", "M8 3v6M8 12.4v.3"},
    Symbol{Sign::edited, "edited", "M3 13l1-3.5L10.5 3l2.5 2.5L6.5 12z"},
};

/// Returns the code point that begins at `at`, and moves `at` past it. Pre: the text is valid UTF-8.
std::uint32_t next_character(std::string_view text, std::size_t& at) {
  const auto byte = [&] { return static_cast<unsigned char>(text[at++]); };
  const std::uint32_t first = byte();
  if (first < 0x80) return first;
  const int following = first >= 0xF0 ? 3 : first >= 0xE0 ? 2 : 1;
  std::uint32_t character = first & (0x3FU >> following);
  for (int i = 0; i < following; ++i) character = (character << 6U) | (byte() & 0x3FU);
  return character;
}

}  // namespace

std::string html_text(std::string_view text) {
  const std::string clean = printable(text);
  std::string out;
  out.reserve(clean.size());
  for (std::size_t at = 0; at < clean.size();) {
    const std::uint32_t character = next_character(clean, at);
    const bool is_markup = character == '<' || character == '>' || character == '&' || character == '"' ||
                           character == '\'' || character >= 0x7F;
    if (is_markup)
      out += fmt::format("&#{};", character);
    else
      out += static_cast<char>(character);
  }
  return out;
}

std::string_view class_of(Sign sign) { return std::ranges::find(symbols, sign, &Symbol::sign)->css_class; }

std::string html_mark(Sign sign, std::string_view word) {
  const std::string spoken = word.empty() ? "" : fmt::format(R"(<span class="spoken">{}: </span>)", html_text(word));
  return fmt::format(R"(<svg class="mark {0}" aria-hidden="true"><use href="#mark-{0}"/></svg>{1})", class_of(sign),
                     spoken);
}

std::string html_marks() {
  std::string out = R"(<svg class="marks" aria-hidden="true">)";
  for (const Symbol& symbol : symbols) {
    out += fmt::format(R"(<symbol id="mark-{}" viewBox="0 0 16 16"><path d="{}"/></symbol>)", symbol.css_class,
                       symbol.path);
  }
  return out + "</svg>\n";
}

std::string script_digest(std::string_view script) {
  std::array<unsigned char, crypto_hash_sha256_BYTES> digest{};
  crypto_hash_sha256(digest.data(), reinterpret_cast<const unsigned char*>(script.data()), script.size());
  return "sha256-" + to_base64({reinterpret_cast<const char*>(digest.data()), digest.size()});
}

std::string clock_text(double seconds) {
  const long whole = std::lround(seconds);
  return whole < 6000 ? fmt::format("{}:{:02}", whole / 60, whole % 60)
                      : fmt::format("{}:{:02} h", whole / 3600, whole / 60 % 60);
}

std::string rough_duration(double seconds) {
  constexpr double two_minutes = 120;
  return duration_text(seconds < two_minutes ? seconds : 60 * std::round(seconds / 60));
}

std::string html_time(std::int64_t seconds_since_1970) {
  const std::chrono::sys_seconds time{std::chrono::seconds(seconds_since_1970)};
  return fmt::format(R"(<time datetime="{0:%Y-%m-%d}T{0:%H:%M}Z">{0:%Y-%m-%d %H:%M} UTC</time>)", time);
}

}  // namespace tbx
