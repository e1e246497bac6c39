#include "cli/commands/adopt/left_behind_text.h"

#include <string_view>

namespace tbx {
namespace {

constexpr std::string_view bullet = "  - ";
constexpr std::string_view command_indent = "      ";
/// A backtick at the end of a line makes PowerShell continue on the next line.
constexpr std::string_view goes_on = " `";

std::string command_text(const std::vector<std::string>& command, const TextStyle& style) {
  const auto width = static_cast<std::size_t>(style.width);
  std::string text;
  std::string line(command_indent);
  for (const std::string& part : command) {
    const bool is_first = line.find_first_not_of(' ') == std::string::npos;
    if (!is_first && display_width(line) + 1 + display_width(part) + goes_on.size() > width) {
      text.append(line).append(goes_on) += '\n';
      line = std::string(command_indent) + "  " + part;
    } else {
      line += (is_first ? "" : " ") + part;
    }
  }
  return text + line + '\n';
}

}  // namespace

std::string left_behind_text(const LeftBehinds& left, const TextStyle& style) {
  std::string text;
  if (!left.things.empty()) {
    text += '\n';
    append_wrapped(text, "",
                   "Left over from the scripts that made this cluster. tbx deletes none of this. To remove what you "
                   "don't need, run the commands in PowerShell, as administrator:",
                   style);
    text += '\n';
  }
  for (const LeftBehind& thing : left.things) {
    append_wrapped(text, bullet, thing.what, style);
    text += command_text(thing.command, style);
  }
  if (!left.unchecked.empty()) text += '\n';
  for (const std::string& sentence : left.unchecked) append_wrapped(text, "", sentence, style);
  return text;
}

}  // namespace tbx
