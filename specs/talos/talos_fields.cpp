#include "specs/talos/talos_fields.h"

#include <algorithm>
#include <optional>

#include "specs/names.h"
#include "specs/talos/config_types.h"
#include "specs/talos/talos_values.h"
#include "specs/text/go_scalar.h"

namespace tbx {
namespace {

using nlohmann::json;

/// The facts that the table of types gives about a leaf of the config.
struct Leaf {
  std::string_view word;    ///< the type of a scalar; empty for a mapping, or a field that no release has
  bool is_own_key = false;  ///< the user chose the key
  bool is_free = false;     ///< Talos passes the value on unchanged
  int first_release = 0;    ///< the first minor release of Talos 1 that has all fields of the path
};

/// Skips a leading bracket: "[eth0].mtu" gives ".mtu". An address in brackets may itself contain brackets.
std::string_view after_brackets(std::string_view path) {
  if (!path.starts_with('[')) return path;
  for (std::size_t end = path.find(']'); end != std::string_view::npos; end = path.find(']', end + 1)) {
    const std::string_view rest = path.substr(end + 1);
    if (rest.empty() || rest.front() == '.' || rest.front() == '[') return rest;
  }
  return "";
}

const TalosField* newest_field(const TalosType& type, std::string_view name) {
  const auto fields = find_talos_fields(type, name);
  const auto newest = std::ranges::max_element(fields, {}, [](const TalosField& each) { return each.releases.last; });
  return newest == fields.end() ? nullptr : &*newest;
}

/// `path` begins with the name of a field.
std::optional<Leaf> leaf_below(const TalosType& type, std::string_view path);

/// Keys that the user chooses may contain dots, as `docker.io` does. Such a key ends where the rest is a valid path.
std::optional<Leaf> leaf_of_own_key(std::string_view word, const TalosType* part, std::string_view path) {
  if (part == nullptr) return Leaf{word, true, word == "any"};
  for (std::size_t dot = path.find('.', 1); dot != std::string_view::npos; dot = path.find('.', dot + 1)) {
    if (const auto leaf = leaf_below(*part, path.substr(dot + 1))) return leaf;
  }
  return std::nullopt;
}

/// `path` is the rest after the field's name.
std::optional<Leaf> leaf_of(std::string_view word, const TalosType* part, std::string_view path) {
  if (word.starts_with('[')) return leaf_of(word.substr(1, word.size() - 2), part, after_brackets(path));
  if (path.empty()) return Leaf{part == nullptr && !word.starts_with('{') ? word : ""};
  if (word.starts_with('{')) return leaf_of_own_key(word.substr(1, word.size() - 2), part, path);
  if (word == "any") return Leaf{word, false, true};
  return part == nullptr || !path.starts_with('.') ? std::nullopt : leaf_below(*part, path.substr(1));
}

std::optional<Leaf> leaf_below(const TalosType& type, std::string_view path) {
  const std::size_t end = std::min(path.find_first_of(".["), path.size());
  const std::string_view name = path.substr(0, end);
  const TalosField* field = newest_field(type, name);
  auto leaf = field == nullptr ? std::nullopt : leaf_of(field->word, field->part, path.substr(end));
  if (!leaf) return leaf;
  for (const TalosField& each : find_talos_fields(type, name)) {
    if (each.releases.first < field->releases.first) field = &each;
  }
  leaf->first_release = std::max(leaf->first_release, field->releases.first);
  return leaf;
}

Leaf leaf_at(std::string_view path) {
  const std::size_t end = std::min(path.find_first_of(".["), path.size());
  if (const TalosType* document = find_talos_document(path.substr(0, end))) {
    const std::string_view rest = after_brackets(path.substr(end));
    return rest.empty() ? Leaf{} : leaf_below(*document, rest.substr(1)).value_or(Leaf{});
  }
  return leaf_below(main_talos_document(), path).value_or(Leaf{});
}

bool holds_text(const Leaf& leaf) { return leaf.word == "text" || leaf.word == "argument"; }

/// Ports are a number, or a text for a range: "7-7" is written as 7.
json port_range(const json& value) {
  if (!value.is_string()) return value;
  const auto& text = value.get_ref<const std::string&>();
  const std::string first = text.substr(0, text.find('-'));
  const bool is_number =
      !first.empty() && first.size() <= 5 && std::ranges::all_of(first, [](char c) { return c >= '0' && c <= '9'; });
  return is_number && text == first + "-" + first ? json(std::stoi(first)) : value;
}

std::string text_as_written(std::string_view word, std::string text) {
  if (word == "duration") return go_duration(text);
  if (word == "address" || word == "prefix" || word == "endpoint") return go_address(text);
  if (word == "mac") return lower_case(text);
  if (word == "manifest") text.erase(0, std::min(text.find_first_not_of("\t\n\v\f\r"), text.size()));
  if (word == "base64") std::erase_if(text, [](char c) { return c == '\n' || c == '\r'; });
  if (word.starts_with('=')) return text;
  for (const std::string& choice : choices_of(word)) {
    if (lower_case(choice) == lower_case(text)) return choice;
  }
  return text;
}

json single_as_written(const Leaf& leaf, const json& value) {
  const std::string_view word = without_star(leaf.word);
  if (leaf.is_own_key && holds_text(leaf) && value.is_null()) return "";
  if (word.empty() || value.is_null() || is_talos_number(word)) return value;
  if (word == "port") return port_range(value);
  if (word == "partition") return partition_size(value);
  if (word == "flag") {
    const json truth = value.is_string() ? truth_value_of_word(value.get<std::string>()) : json();
    return truth.is_null() ? value : truth;
  }
  return text_as_written(word, value.is_string() ? value.get<std::string>() : value.dump());
}

/// Whether the value is the type's zero value, which an absent field has too.
bool is_zero(std::string_view word, const json& value) {
  if (!value.is_string()) return value == false || value == 0;
  const auto& text = value.get_ref<const std::string&>();
  if (word == "duration") return go_duration(text) == "0s";
  return word.find('|') != std::string_view::npos && !word.starts_with('=') && text == word.substr(0, word.find('|'));
}

}  // namespace

json as_talos_writes(std::string_view path, const json& value) {
  if (value.is_object()) return value;
  const Leaf leaf = leaf_at(path);
  if (leaf.is_free) return value;
  if (!value.is_array()) return single_as_written(leaf, value);
  json list = json::array();
  for (const json& item : value) list.push_back(item.is_structured() ? item : single_as_written(leaf, item));
  return list;
}

bool is_in_text_mapping(std::string_view path) {
  const Leaf leaf = leaf_at(path);
  return leaf.is_own_key && holds_text(leaf);
}

bool is_free_form(std::string_view path) { return leaf_at(path).is_free; }

int first_talos_with(std::string_view path) {
  const TalosType* document = find_talos_document(path.substr(0, path.find_first_of(".[")));
  return std::max(leaf_at(path).first_release, document == nullptr ? 0 : document->releases.first);
}

bool is_as_if_absent(std::string_view path, const json& value) {
  if (value.is_null()) return true;
  const Leaf leaf = leaf_at(path);
  if (leaf.is_free || leaf.is_own_key) return false;
  if (value == json("")) return true;
  return !leaf.word.empty() && !leaf.word.starts_with('*') && is_zero(leaf.word, value);
}

}  // namespace tbx
