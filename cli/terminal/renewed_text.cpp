#include "cli/terminal/renewed_text.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "specs/base/plain_text.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

constexpr std::string_view cut_wide_lines = "\x1b[?7l";
constexpr std::string_view wrap_wide_lines = "\x1b[?7h";
constexpr std::string_view clear_rest_of_line = "\x1b[K";
constexpr std::string_view clear_rest_of_screen = "\x1b[J";

}  // namespace

std::string RenewedText::next(std::string_view text, std::size_t rows) {
  constexpr std::size_t fewest_lines = 3;
  const std::size_t most_lines = std::max(rows, fewest_lines + 1) - 1;  // the cursor stands below the text
  const std::vector<std::string_view> whole = split_lines(text);
  std::vector<std::string> lines(whole.begin(), whole.end());
  if (lines.size() > most_lines) {
    const std::size_t left_out = lines.size() - most_lines + 1;
    lines.resize(most_lines - 1);
    lines.push_back(fmt::format("({}: make the window higher)", counted(left_out, "more line")));
  }
  std::string drawn;
  if (drawn_lines_ > 0) drawn = fmt::format("\x1b[{}A\r", std::min(drawn_lines_, most_lines));
  drawn += cut_wide_lines;
  for (const std::string& line : lines) drawn.append(line).append(clear_rest_of_line).append("\n");
  drawn_lines_ = lines.size();
  return drawn.append(clear_rest_of_screen).append(wrap_wide_lines);
}

}  // namespace tbx
