#include "providers/support/process/windows_words.h"

namespace tbx {

std::string windows_word(std::string_view word) {
  if (!word.empty() && word.find_first_of(" \t\n\v\"") == std::string_view::npos) return std::string(word);
  std::string quoted = "\"";
  std::size_t backslashes = 0;  // just before here: they only escape where a quote follows
  for (const char letter : word) {
    if (letter == '"') quoted.append(backslashes + 1, '\\');
    backslashes = letter == '\\' ? backslashes + 1 : 0;
    quoted += letter;
  }
  quoted.append(backslashes, '\\');
  return quoted + "\"";
}

}  // namespace tbx
