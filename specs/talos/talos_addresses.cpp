// Formats IP addresses as Go does. An IPv6 address can be written in several ways.
#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>

#include <fmt/format.h>

#include "specs/talos/talos_fields.h"

namespace tbx {
namespace {

constexpr std::size_t group_count = 8;
using Groups = std::array<std::uint16_t, group_count>;

/// Reads a text like "fd00:0:1" into `groups` from index `first` on. Returns the count, or nothing for an invalid text.
std::optional<std::size_t> read_groups(std::string_view text, Groups& groups, std::size_t first) {
  std::size_t count = 0;
  while (!text.empty()) {
    const std::size_t colon = text.find(':');
    const std::string_view digits = text.substr(0, colon);
    if (first + count == group_count) return std::nullopt;
    const auto [end, error] =
        std::from_chars(digits.data(), digits.data() + digits.size(), groups.at(first + count), 16);
    if (error != std::errc() || end != digits.data() + digits.size()) return std::nullopt;
    ++count;
    text.remove_prefix(colon == std::string_view::npos ? text.size() : colon + 1);
  }
  return count;
}

std::optional<Groups> groups_of(std::string_view address) {
  Groups groups{};
  const std::size_t gap = address.find("::");
  const auto before = read_groups(address.substr(0, gap), groups, 0);
  if (gap == std::string_view::npos) return before == group_count ? std::optional(groups) : std::nullopt;
  Groups rest{};
  const auto after = read_groups(address.substr(gap + 2), rest, 0);
  if (!before || !after || *before + *after >= group_count) return std::nullopt;
  std::copy_n(rest.begin(), *after, groups.end() - static_cast<std::ptrdiff_t>(*after));
  return groups;
}

/// Replaces the longest run of zero groups with "::". The first run wins a tie, and a single zero group stays.
std::string shortest_form(const Groups& groups) {
  std::size_t start = 0;
  std::size_t longest = 1;
  for (std::size_t i = 0; i < group_count; ++i) {
    std::size_t end = i;
    while (end < group_count && groups.at(end) == 0) ++end;
    if (end - i > longest) {
      start = i;
      longest = end - i;
    }
  }
  std::string text;
  for (std::size_t i = 0; i < group_count; ++i) {
    if (longest > 1 && i == start) {
      text += "::";
      i += longest - 1;
    } else {
      text += fmt::format("{}{:x}", text.empty() || text.ends_with(':') ? "" : ":", groups.at(i));
    }
  }
  return text;
}

}  // namespace

std::string go_address(std::string_view text) {
  const std::size_t begin = text.starts_with('[') ? 1 : 0;
  const std::size_t end = std::min(text.find_first_of("]/%", begin), text.size());
  const auto groups = groups_of(text.substr(begin, end - begin));
  if (!groups) return std::string(text);
  return std::string(text.substr(0, begin)) + shortest_form(*groups) + std::string(text.substr(end));
}

}  // namespace tbx
