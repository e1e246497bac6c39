#include "specs/text/invisible.h"

#include <fmt/format.h>

#include <array>

namespace tbx {
namespace {

using nlohmann::json;

struct Invisible {
  std::string_view bytes;
  std::string_view name;
};

constexpr std::array invisible_characters{
    Invisible{"\xC2\xA0", "a no-break space (U+00A0)"},
    Invisible{"\xC2\xAD", "a soft hyphen (U+00AD)"},
    Invisible{"\xE1\x9A\x80", "a special space (U+1680)"},
    Invisible{"\xE2\x80\x8B", "a zero-width space (U+200B)"},
    Invisible{"\xE2\x80\x8C", "a zero-width non-joiner (U+200C)"},
    Invisible{"\xE2\x80\x8D", "a zero-width joiner (U+200D)"},
    Invisible{"\xE2\x80\x8E", "a left-to-right mark (U+200E)"},
    Invisible{"\xE2\x80\x8F", "a right-to-left mark (U+200F)"},
    Invisible{"\xE2\x80\xAF", "a narrow no-break space (U+202F)"},
    Invisible{"\xE2\x81\x9F", "a special space (U+205F)"},
    Invisible{"\xE2\x81\xA0", "a word joiner (U+2060)"},
    Invisible{"\xE3\x80\x80", "an ideographic space (U+3000)"},
    Invisible{"\xEF\xBB\xBF", "a byte order mark (U+FEFF)"},
};

/// U+2000 to U+200A are spaces of other widths. U+2028 to U+202E are separators and marks for the direction of text.
std::string name_in_general_punctuation(std::string_view text) {
  if (text.size() < 3 || !text.starts_with("\xE2\x80")) return "";
  const auto last = static_cast<unsigned char>(text[2]);
  const bool is_space = last <= 0x8A;
  if (!is_space && (last < 0xA8 || last > 0xAE)) return "";
  return fmt::format("{} (U+{:04X})", is_space ? "a special space" : "an invisible character", 0x2000U + last - 0x80U);
}

/// The text that the problem is about: the last key or the value. Empty: it is about something else.
std::string text_at(const Document& document, const std::string& path) {
  const json::json_pointer pointer(path);
  if (path.empty() || !document.value.contains(pointer)) return "";
  const json& value = document.value.at(pointer);
  const std::string key = pointer.back();
  return find_invisible(key) || !value.is_string() ? key : value.get<std::string>();
}

}  // namespace

std::optional<InvisibleCharacter> find_invisible(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (static_cast<unsigned char>(text[at]) < 0xC2) continue;
    const std::string_view rest = text.substr(at);
    for (const Invisible& each : invisible_characters) {
      if (rest.starts_with(each.bytes)) return InvisibleCharacter{at, std::string(each.name)};
    }
    if (std::string name = name_in_general_punctuation(rest); !name.empty()) return InvisibleCharacter{at, name};
  }
  return std::nullopt;
}

void name_invisible_characters(const Document& document, std::vector<Problem>& problems) {
  for (Problem& problem : problems) {
    if (problem.severity != Problem::error || problem.file != document.source->file || problem.line < 1) continue;
    if (!find_invisible(text_at(document, problem.path))) continue;
    const std::string_view line = line_of(*document.source, problem.line);
    // The character may be in the key or in the value, so the whole line is searched.
    const auto found = find_invisible(line);
    if (!found) continue;
    const Position at{problem.line, static_cast<int>(found->at) + 1};
    problem =
        make_problem(*document.source, at, problem.path,
                     found->name + " is an invisible character: delete it, and type a space if one belongs there");
  }
}

}  // namespace tbx
