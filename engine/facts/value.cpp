#include "engine/facts/value.h"

#include <charconv>

#include <nlohmann/json.hpp>

#include "specs/base/json_text.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

std::string_view word_for(Existence existence) { return existence == Existence::absent ? "absent" : "present"; }

struct JsonWriter {
  std::string operator()(Unset) const { return json_null(); }
  std::string operator()(Existence value) const { return json_text(word_for(value)); }
  std::string operator()(Size size) const {
    return json_text(size.bytes / (size.unit == SizeUnit::mebibytes ? mebibyte : gibibyte));
  }
  std::string operator()(const JsonText& json) const { return json.text; }
  std::string operator()(const auto& value) const { return json_text(value); }
};

std::string_view unit_of(const Value& value) {
  const Size* size = std::get_if<Size>(&value);
  if (size == nullptr) return "";
  return size->unit == SizeUnit::mebibytes ? "MiB" : "GiB";
}

/// The text or the whole number that `json` holds; `Unset` if it holds neither.
Value scalar_of(std::string_view json) {
  if (json.starts_with('"')) {
    const nlohmann::json parsed = nlohmann::json::parse(json, nullptr, false);
    return parsed.is_string() ? Value(parsed.get<std::string>()) : Value();
  }
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(json.data(), json.data() + json.size(), number);
  return error == std::errc() && end == json.data() + json.size() ? Value(number) : Value();
}

}  // namespace

Value value_of_json(std::string_view json) {
  if (json == "null") return Unset{};
  if (json == "true" || json == "false") return json == "true";
  Value scalar = scalar_of(json);
  const bool is_same_text = !is_unset(scalar) && json_of(scalar) == json;
  return is_same_text ? std::move(scalar) : JsonText{std::string(json)};
}

std::string json_of(const Value& value) { return std::visit(JsonWriter{}, value); }

std::string value_text(const Value& value) {
  if (is_unset(value)) return "(none)";
  if (const auto* existence = std::get_if<Existence>(&value)) return std::string(word_for(*existence));
  if (const auto* size = std::get_if<Size>(&value)) return memory_text(size->bytes / mebibyte);
  const auto* text = std::get_if<std::string>(&value);
  const bool is_plain = text != nullptr && !text->empty() && text->front() != ' ' && text->back() != ' ';
  return printable(is_plain ? *text : json_of(value));
}

std::string json_field(std::string_view field, const Value& from, const Value& to) {
  const std::string_view unit = unit_of(from);
  return std::string(field).append(unit.empty() ? unit_of(to) : unit);
}

}  // namespace tbx
