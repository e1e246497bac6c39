#include "engine/facts/shell_words.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace tbx {
namespace {

/// The quotation marks that PowerShell knows, in UTF-8: the ASCII one, then the typographic ones.
constexpr std::array<std::string_view, 5> shell_quotes{"'", "\xE2\x80\x98", "\xE2\x80\x99", "\xE2\x80\x9A",
                                                       "\xE2\x80\x9B"};

bool is_plain_word(std::string_view text) {
  return !text.empty() && text.front() != '-' && std::ranges::all_of(text, [](unsigned char letter) {
    return std::isalnum(letter) != 0 ||
           std::string_view("._-:/\\").find(static_cast<char>(letter)) != std::string::npos;
  });
}

}  // namespace

std::string shell_quoted(std::string_view text) {
  std::string quoted = "'";
  while (!text.empty()) {
    const auto quote =
        std::ranges::find_if(shell_quotes, [&](std::string_view each) { return text.starts_with(each); });
    const std::size_t size = quote == shell_quotes.end() ? 1 : quote->size();
    quoted += text.substr(0, size);
    if (quote != shell_quotes.end()) quoted += *quote;
    text.remove_prefix(size);
  }
  return quoted + "'";
}

std::string shell_argument(std::string_view text) {
  return is_plain_word(text) ? std::string(text) : shell_quoted(text);
}

std::string vm_argument(const Machine& machine) {
  return shell_argument(machine.vm_name.empty() ? machine.name : machine.vm_name);
}

}  // namespace tbx
