#include "specs/text/problem.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <tuple>

#include "specs/base/characters.h"
#include "specs/text/fitted_problems.h"

namespace tbx {
namespace {

constexpr int tab_width = 4;

/// One character as it is shown: its bytes, and the columns that a terminal gives it.
struct Glyph {
  std::string bytes;
  int width = 1;
};

std::vector<Glyph> glyphs_of(std::string_view line) {
  std::vector<Glyph> glyphs;
  for (std::size_t at = 0; at < line.size();) {
    const Character next = character_at(line, at);
    if (next.code == '\t') {
      glyphs.push_back({std::string(tab_width, ' '), tab_width});
    } else if (is_control(next.code) || !next.valid) {
      glyphs.push_back({"?", 1});  // an escape sequence in a file shall not reach the terminal
    } else {
      glyphs.push_back({std::string(line.substr(at, next.bytes)), static_cast<int>(columns_of(next.code))});
    }
    at += next.bytes;
  }
  return glyphs;
}

std::string excerpt(std::string_view line, int column, int width) {
  constexpr int around = 4;  // the indentation, and a sign at each end
  const int longest_excerpt = std::clamp(width - around, 20, 100);
  const std::vector<Glyph> glyphs = glyphs_of(line);
  const int size = static_cast<int>(glyphs.size());
  const int caret = std::clamp(column - 1, 0, size);
  const int start = size <= longest_excerpt ? 0 : std::clamp(caret - longest_excerpt / 2, 0, size - longest_excerpt);
  const int end = std::min(size, start + longest_excerpt);
  std::string shown = start > 0 ? "…" : "";
  int indent = start > 0 ? 1 : 0;
  for (int i = start; i < end; ++i) {
    const Glyph& glyph = glyphs[static_cast<std::size_t>(i)];
    shown += glyph.bytes;
    if (i < caret) indent += glyph.width;
  }
  if (end < size) shown += "…";
  return fmt::format("  {}\n  {}^\n", shown, std::string(static_cast<std::size_t>(indent), ' '));
}

std::string format_problem(const Problem& problem, const Sources& sources, int width) {
  const char* severity = problem.severity == Problem::error ? "error" : "warning";
  if (problem.line == 0) return fmt::format("{}: {}: {}\n", problem.file, severity, problem.message);
  std::string text =
      fmt::format("{}:{}:{}: {}: {}\n", problem.file, problem.line, problem.column, severity, problem.message);
  const auto source = sources.find(problem.file);
  if (source != sources.end()) text += excerpt(line_of(*source->second, problem.line), problem.column, width);
  return text;
}

/// The same for warnings that differ only in a name or a number: the words that are nothing but letters.
std::string without_values(std::string_view message) {
  std::string words;
  while (!message.empty()) {
    const std::size_t end = std::min(message.find(' '), message.size());
    const std::string_view word = message.substr(0, end);
    const auto is_plain = [](char letter) { return std::isalpha(static_cast<unsigned char>(letter)) != 0; };
    if (std::ranges::all_of(word, is_plain)) words.append(word).append(" ");
    message.remove_prefix(std::min(end + 1, message.size()));
  }
  return words;
}

}  // namespace

Problem make_problem(const Source& source, Position position, std::string path, std::string message,
                     Problem::Severity severity) {
  const int column = position.line == 0 ? 0 : character_column(source, position);
  return {source.file, position.line, column, std::move(path), std::move(message), severity};
}

bool has_errors(std::span<const Problem> problems) {
  return std::ranges::any_of(problems, [](const Problem& problem) { return problem.severity == Problem::error; });
}

void sort_problems(std::vector<Problem>& problems, std::string_view first_file) {
  const auto place = [first_file](const Problem& problem) {
    return std::tuple(problem.file != first_file, std::string_view(problem.file), problem.line, problem.column);
  };
  std::ranges::stable_sort(problems, {}, place);
  const auto repeated = std::ranges::unique(problems);
  problems.erase(repeated.begin(), repeated.end());
}

std::string format_problems(std::span<const Problem> problems, const Sources& sources) {
  constexpr int usual_width = 104;
  return fitted_problems(problems, sources, usual_width);
}

std::string fitted_problems(std::span<const Problem> problems, const Sources& sources, int width) {
  constexpr int most_shown = 3;
  struct Repeated {
    int count = 0;
    const Problem* last = nullptr;
  };
  std::map<std::string, Repeated> warnings;
  std::string text;
  for (const Problem& problem : problems) {
    if (problem.severity == Problem::warning) {
      Repeated& alike = warnings[problem.file + '\n' + without_values(problem.message)];
      alike.last = &problem;
      if (++alike.count > most_shown) continue;
    }
    text += format_problem(problem, sources, width);
  }
  for (const auto& [kind, alike] : warnings) {
    if (alike.count <= most_shown) continue;
    text += fmt::format("{}: warning: {} more like this, the last in line {}: {}\n", alike.last->file,
                        alike.count - most_shown, alike.last->line, alike.last->message);
  }
  return text;
}

std::string in_quotes(std::string_view text) {
  constexpr std::size_t longest = 60;
  std::string shown;
  const std::vector<Glyph> glyphs = glyphs_of(text.substr(0, 4 * longest));
  for (std::size_t i = 0; i < std::min(glyphs.size(), longest); ++i) shown += glyphs[i].bytes;
  return fmt::format("\"{}{}\"", shown, text.size() > shown.size() && glyphs.size() > longest ? "…" : "");
}

}  // namespace tbx
