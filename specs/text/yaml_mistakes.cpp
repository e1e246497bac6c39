#include "specs/text/yaml_mistakes.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <string_view>

#include "specs/base/characters.h"
#include "specs/text/invisible.h"

namespace tbx {
namespace {

/// Lines that Git writes into a file when it can't merge two versions.
bool is_merge_marker(std::string_view line) {
  while (line.ends_with('\r') || line.ends_with(' ')) line.remove_suffix(1);
  constexpr std::array<std::string_view, 3> beginnings{"<<<<<<< ", "||||||| ", ">>>>>>> "};
  return line == "=======" || std::ranges::any_of(beginnings, [&](auto each) { return line.starts_with(each); });
}

std::optional<YamlSyntaxError> left_by_a_merge(const Source& source) {
  for (int line = 1; line <= static_cast<int>(source.line_starts.size()); ++line) {
    if (!is_merge_marker(line_of(source, line))) continue;
    return YamlSyntaxError{{line, 1},
                           "git left this line when it could not merge two versions: choose one of them, and delete "
                           "the lines that begin with <<<<<<<, ======= and >>>>>>>"};
  }
  return {};
}

std::string delete_invisible(const Source& source, int line, const InvisibleCharacter& found) {
  return fmt::format("{} in column {} makes this line invalid YAML: delete it, or type a normal space instead",
                     found.name, character_column(source, {line, static_cast<int>(found.at) + 1}));
}

/// If an invisible character stands where YAML needs a space, the parser reads on and reports an error some lines
/// later. This finds the character in the lines above.
std::optional<YamlSyntaxError> invisible_further_up(const Source& source, int line) {
  constexpr int most_lines = 20;
  for (int above = line - 1; above > std::max(0, line - most_lines); --above) {
    const std::string_view text = line_of(source, above);
    const auto found = find_invisible(text);
    if (!found) continue;
    const std::string_view before = text.substr(0, found->at);
    const std::size_t last = before.find_last_not_of(' ');
    if (last != std::string_view::npos && before[last] != ':' && before[last] != '-') continue;
    return YamlSyntaxError{{above, static_cast<int>(found->at) + 1}, delete_invisible(source, above, *found)};
  }
  return {};
}

/// The code of an escape such as `\ud83d` at this place, or 0 if there is none.
char32_t unicode_escape(std::string_view text, std::size_t at) {
  constexpr std::size_t digits = 4;
  constexpr int hexadecimal = 16;
  if (text.substr(std::min(at, text.size()), 2) != "\\u" || at + 2 + digits > text.size()) return 0;
  unsigned code = 0;
  const char* begin = text.data() + at + 2;
  return std::from_chars(begin, begin + digits, code, hexadecimal).ptr == begin + digits ? char32_t{code} : 0;
}

std::string utf8(char32_t code) {
  const auto tail = [&](int shift) { return static_cast<char>(0x80U | ((code >> shift) & 0x3FU)); };
  return {static_cast<char>(0xF0U | (code >> 18U)), tail(12), tail(6), tail(0)};
}

/// JSON writes characters beyond U+FFFF as two escapes (a surrogate pair), which YAML does not support.
std::string about_surrogates(std::string_view line) {
  for (std::size_t at = line.find("\\u"); at != std::string_view::npos; at = line.find("\\u", at + 2)) {
    const char32_t high = unicode_escape(line, at);
    if (high < 0xD800 || high > 0xDFFF) continue;
    const char32_t low = unicode_escape(line, at + 6);
    const bool is_pair = high < 0xDC00 && low >= 0xDC00 && low <= 0xDFFF;
    if (!is_pair)
      return fmt::format("{} is only one half of a two-part \\u code: write the character itself", line.substr(at, 6));
    return fmt::format("YAML does not support JSON's surrogate pairs: write the character itself, {}, instead of {}",
                       utf8(0x10000 + ((high - 0xD800) << 10U) + (low - 0xDC00)), line.substr(at, 12));
  }
  return "";
}

std::string meaning_of(const std::string& rule) {
  if (rule.starts_with("unknown escape character") || rule.starts_with("bad character found while scanning hex") ||
      rule.starts_with("invalid unicode")) {
    return "a backslash begins an escape in double quotes: write a Windows path in single quotes, like 'D:\\hyperv'";
  }
  if (rule.starts_with("illegal map value")) {
    return "a mapping can't begin here: check the indentation, and put text that contains \": \" in quotes";
  }
  if (rule.starts_with("end of map not found")) {
    return "this line does not belong to any mapping: check that it is indented like its neighbours, and that its key "
           "has a colon";
  }
  if (rule.starts_with("end of map flow not found") || rule.starts_with("end of sequence flow not found")) {
    return "a { or [ before this place is not closed";
  }
  return "this is not valid YAML: " + rule;
}

}  // namespace

YamlSyntaxError explain_syntax_error(const Source& source, Position at, const std::string& rule) {
  if (auto merge = left_by_a_merge(source)) return *std::move(merge);
  const std::string_view line = line_of(source, at.line);
  if (line.substr(0, line.find_first_not_of(" \t")).find('\t') != std::string_view::npos) {
    return {at, "a tab can't indent YAML: use spaces"};
  }
  if (const auto invisible = find_invisible(line)) return {at, delete_invisible(source, at.line, *invisible)};
  if (auto invisible = invisible_further_up(source, at.line)) return *std::move(invisible);
  const std::string surrogates = rule.starts_with("invalid unicode") ? about_surrogates(line) : "";
  return {at, surrogates.empty() ? meaning_of(rule) : surrogates};
}

}  // namespace tbx
