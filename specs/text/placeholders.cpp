#include "specs/text/placeholders.h"

#include <algorithm>

namespace tbx {
namespace {

bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }
bool is_numeral(char c) { return c >= '0' && c <= '9'; }
bool is_latin(char c) { return is_capital(c) || (c >= 'a' && c <= 'z'); }

bool is_variable(std::string_view name) {
  return !name.empty() && !is_numeral(name.front()) &&
         std::ranges::all_of(name, [](char c) { return is_latin(c) || is_numeral(c) || c == '_'; });
}

bool is_in_capitals(std::string_view name) {
  return std::ranges::all_of(name, [](char c) { return is_capital(c) || is_numeral(c) || c == '_'; });
}

/// True for `GRAFANA_PASSWORD` and `TOKEN`, but not for `PA55W0RD`, which may be a password.
bool reads_like_a_variable(std::string_view name) {
  const bool has_digit = std::ranges::any_of(name, is_numeral);
  const bool has_parts = name.find('_', 1) != std::string_view::npos;
  return name.size() > 1 && is_variable(name) && is_in_capitals(name) && (has_parts || !has_digit);
}

/// Finds a `${NAME}` that is the whole value, or whose name is in capitals.
std::optional<Placeholder> braced_in(std::string_view value) {
  if (value.find('\n') != std::string_view::npos) return std::nullopt;
  for (std::size_t at = 0; (at = value.find("${", at)) != std::string_view::npos; at += 2) {
    const std::size_t end = value.find('}', at);
    if (end == std::string_view::npos || end == at + 2) return std::nullopt;
    const std::string_view name = value.substr(at + 2, end - at - 2);
    const bool is_whole = at == 0 && end + 1 == value.size();
    if (is_variable(name) && (is_whole || is_in_capitals(name))) {
      return Placeholder{std::string(value.substr(at, end + 1 - at)), std::string(name)};
    }
  }
  return std::nullopt;
}

/// The name in PowerShell's `$env:NAME` or `${env:NAME}`. Empty if the value has another form.
std::string_view variable_of_powershell(std::string_view value) {
  constexpr std::string_view bare = "$env:";
  constexpr std::string_view braced = "${env:";
  std::string beginning(value.substr(0, braced.size()));
  std::ranges::transform(beginning, beginning.begin(),
                         [](char c) { return is_capital(c) ? static_cast<char>(c + 32) : c; });
  std::string_view name;
  if (beginning.starts_with(bare)) name = value.substr(bare.size());
  if (beginning == braced && value.ends_with('}')) name = value.substr(braced.size(), value.size() - braced.size() - 1);
  return is_variable(name) ? name : "";
}

/// The variable's name if the whole value is one variable, else an empty text.
std::string_view whole_variable(std::string_view value, bool is_item) {
  if (const std::string_view name = variable_of_powershell(value); !name.empty()) return name;
  std::string_view name;
  if (value.starts_with('$') && !is_item) name = value.substr(1);
  if (value.size() > 2 && value.starts_with('%') && value.ends_with('%')) name = value.substr(1, value.size() - 2);
  return reads_like_a_variable(name) ? name : "";
}

}  // namespace

std::optional<Placeholder> placeholder_in(std::string_view value, bool is_item) {
  const std::string_view name = whole_variable(value, is_item);
  return name.empty() ? braced_in(value) : Placeholder{std::string(value), std::string(name)};
}

}  // namespace tbx
