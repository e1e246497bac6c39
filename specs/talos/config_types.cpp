#include "specs/talos/config_types.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>

#include "specs/embedded.h"

namespace tbx {
namespace {

constexpr std::string_view main_document = "v1alpha1.Config";

std::string_view take_until(std::string_view& text, char end) {
  const std::size_t at = std::min(text.find(end), text.size());
  const std::string_view taken = text.substr(0, at);
  text.remove_prefix(std::min(at + 1, text.size()));
  return taken;
}

int number_or(std::string_view digits, int otherwise) {
  int number = otherwise;
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return number;
}

/// Parses a range of releases: "12-", "-13" or "12-13". An empty text means all releases.
MinorReleases releases_of(std::string_view text, const MinorReleases& all) {
  const std::string_view first = take_until(text, '-');
  return {number_or(first, all.first), number_or(text, all.last)};
}

/// "[{*block.MountSpec}]" -> "block.MountSpec"
std::string_view innermost(std::string_view word) {
  const std::size_t first = std::min(word.find_first_not_of("[{*"), word.size());
  return word.substr(first, word.find_last_not_of("]}") + 1 - first);
}

struct Table {
  MinorReleases releases;
  std::vector<TalosType> types;  ///< sorted by name

  const TalosType* find(std::string_view name) const {
    const auto place = std::ranges::lower_bound(types, name, {}, &TalosType::name);
    return place == types.end() || place->name != name ? nullptr : &*place;
  }
};

void read_type(Table& table, std::string_view line) {
  TalosType type;
  type.name = take_until(line, ' ');
  const std::string_view role = take_until(line, ' ');
  type.is_document = !role.empty();
  type.is_for_control_planes = role == "control-plane-document";
  type.releases = releases_of(line, table.releases);
  table.types.push_back(std::move(type));
}

void read_field(Table& table, std::string_view line) {
  TalosField field;
  field.name = take_until(line, ' ');
  field.word = take_until(line, ' ');
  field.releases = releases_of(line, table.releases);
  table.types.back().fields.push_back(field);
}

Table read_table(std::string_view text) {
  Table table;
  while (!text.empty()) {
    std::string_view line = take_until(text, '\n');
    if (line.empty() || line.front() == '#') continue;
    if (line.starts_with("releases ")) {
      take_until(line, ' ');
      table.releases = releases_of(line, {});
    } else if (line.front() == ' ') {
      read_field(table, line.substr(1));
    } else {
      read_type(table, line);
    }
  }
  for (TalosType& type : table.types) {
    for (TalosField& field : type.fields) field.part = table.find(innermost(field.word));
  }
  return table;
}

const Table& table() {
  static const Table read = read_table(embedded_talos_types());
  return read;
}

}  // namespace

MinorReleases described_talos_releases() { return table().releases; }

const TalosType& main_talos_document() {
  static const TalosType* const found = table().find(main_document);
  if (found != nullptr) return *found;
  std::fputs("tbx has a bug: its built-in table of Talos' config lacks the main document\nPlease report it.\n", stderr);
  std::abort();
}

const TalosType* find_talos_document(std::string_view kind) {
  const TalosType* type = table().find(kind);
  return type != nullptr && type->is_document ? type : nullptr;
}

std::vector<std::string> talos_document_kinds() {
  std::vector<std::string> kinds;
  for (const TalosType& type : table().types) {
    if (type.is_document) kinds.emplace_back(type.name);
  }
  return kinds;
}

bool is_talos_number(std::string_view word) {
  return word.starts_with("int") || word.starts_with("uint") || word.starts_with("float");
}

std::span<const TalosField> find_talos_fields(const TalosType& type, std::string_view name) {
  const auto [first, last] = std::ranges::equal_range(type.fields, name, {}, &TalosField::name);
  return {first, last};
}

}  // namespace tbx
