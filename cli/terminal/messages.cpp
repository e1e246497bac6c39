// Writes to stderr, and reads answers.
#include "cli/terminal/messages.h"

#include <fmt/format.h>

#include <algorithm>
#include <istream>
#include <ostream>

#include "specs/base/plain_text.h"
#include "specs/base/text_layout.h"
#include "specs/text/fitted_problems.h"

namespace tbx {
namespace {

std::string indented(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    result += fmt::format("  {}\n", text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return result;
}

/// On a terminal broken at words. Lines that are indented, such as commands to be copied, stay as they are.
void write_lines(const Streams& streams, std::string_view label, Ink ink, std::string_view text) {
  const TextStyle style = style_of(streams, streams.err_terminal);
  const std::size_t indent = label.empty() ? 0 : label.size() + 1;
  if (!label.empty()) streams.err << painted(ink, label, style) << ' ';
  bool is_first = true;
  while (is_first || !text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = text.substr(0, end);
    const bool is_whole = !streams.err_terminal.is_terminal || line.starts_with(' ');
    const auto width = static_cast<std::size_t>(std::max(style.width, 40)) - indent;
    const std::vector<std::string> lines = is_whole ? std::vector{std::string(line)} : wrapped(line, width);
    for (std::size_t i = 0; i < lines.size(); ++i)
      streams.err << std::string(i > 0 ? indent : 0, ' ') << lines[i] << '\n';
    text.remove_prefix(std::min(end + 1, text.size()));
    is_first = false;
  }
  streams.err << std::flush;
}

}  // namespace

void say_error(const Streams& streams, std::string_view message) { write_lines(streams, "error:", Ink::red, message); }

void say_warning(const Streams& streams, std::string_view message) {
  write_lines(streams, "warning:", Ink::yellow, message);
}

void say(const Streams& streams, std::string_view message) { write_lines(streams, "", Ink::plain, message); }

void say_problems(const Streams& streams, std::span<const Problem> problems, const Sources& sources) {
  if (problems.empty()) return;
  std::string text = streams.err_terminal.is_terminal ? fitted_problems(problems, sources, width_of(streams))
                                                      : format_problems(problems, sources);
  text.pop_back();  // the last line break
  write_lines(streams, "", Ink::plain, text);
}

void say_error(const Streams& streams, const Error& error) {
  say_error(streams, error.message);
  streams.err << indented(error.detail) << std::flush;
}

bool can_ask(const Streams& streams) { return streams.in_is_terminal && streams.err_terminal.is_terminal; }

std::optional<std::string> ask(const Streams& streams, std::string_view question) {
  streams.out << std::flush;
  streams.err << question << " " << std::flush;
  std::string line;
  if (!std::getline(streams.in, line)) {
    streams.err << "\n" << std::flush;
    return {};
  }
  return std::string(trimmed(line));
}

bool can_confirm(const Streams& streams) {
  if (can_ask(streams)) return true;
  say_error(streams, "can't ask for confirmation without a terminal: add --yes");
  return false;
}

bool is_confirmed(const Streams& streams, const std::string& question) {
  if (!can_confirm(streams)) return false;
  const auto answer = ask(streams, question + " [y/N]");
  if (answer == "y" || answer == "Y" || answer == "yes") return true;
  say(streams, "Nothing was changed.");
  return false;
}

}  // namespace tbx
