#include "specs/addons/chart_template.h"

#include <algorithm>
#include <array>

namespace tbx {
namespace {

/// The first word of an expression: "if" for `{{- if .Values.a }}`.
std::string_view first_word(std::string_view expression) {
  const std::size_t start = expression.find_first_not_of("{- \t\r\n");
  if (start == std::string_view::npos) return "";
  expression.remove_prefix(start);
  return expression.substr(0, expression.find_first_of(" \t\r\n}-("));
}

bool opens_block(std::string_view word) {
  constexpr std::array<std::string_view, 5> words{"block", "define", "if", "range", "with"};
  return std::ranges::find(words, word) != words.end();
}

/// Whether the expression is alone on its line, like `{{- include "labels" . | nindent 4 }}`. It then gets no stand-in.
bool is_alone(std::string_view text, std::size_t start, std::size_t end) {
  const std::size_t line = text.rfind('\n', start) + 1;
  const std::string_view before = text.substr(line, start - line);
  const std::string_view after = text.substr(end, text.find('\n', end) - end);
  return before.find_first_not_of(" \t") == std::string_view::npos &&
         after.find_first_not_of(" \t\r") == std::string_view::npos;
}

}  // namespace

std::string unconditional_part(std::string_view text) {
  std::string plain;
  int depth = 0;
  std::size_t done = 0;
  while (done < text.size()) {
    const std::size_t start = std::min(text.find("{{", done), text.size());
    if (depth == 0) plain += text.substr(done, start - done);
    const std::size_t end = text.find("}}", start);
    if (end == std::string_view::npos) break;
    done = end + 2;
    const std::string_view word = first_word(text.substr(start, end - start));
    if (opens_block(word)) {
      ++depth;
    } else if (word == "end") {
      depth = std::max(depth - 1, 0);
    } else if (depth == 0 && !word.starts_with("/*") && !is_alone(text, start, done)) {
      plain += 'x';
    }
  }
  return plain;
}

}  // namespace tbx
