// JSON straight into one string: for documents that are large, or whose keys stand in a fixed order.
#pragma once

#include <charconv>
#include <string>
#include <string_view>

#include "specs/base/described.h"

namespace tbx {

/// With quotes and escapes; bytes that are no UTF-8 come out as U+FFFD.
void append_json_string(std::string& out, std::string_view text);

/// What a Change holds: embedded as it is when it is JSON, as a string otherwise. Line breaks go.
void append_json_raw(std::string& out, std::string_view json);

/// How a kind of document is written and read. All are described structs; they differ in what they leave out.
struct JsonForm {
  bool omits_later_members = false;  ///< those that say nothing: an older tbx does not know them
  bool omits_defaults = false;       ///< every member that says nothing
  bool quotes_fractions = false;     ///< Boost.JSON 1.81 reads numbers with a fraction to the last digit but one only
};

template <JsonForm form = JsonForm{}, class T>
void append_json(std::string& out, const T& value);

namespace description {

template <JsonForm form, class T>
bool is_left_out(std::string_view key, const auto& value, const auto& by_default) {
  if constexpr (form.omits_defaults) {
    return value == by_default;
  } else if constexpr (form.omits_later_members) {
    return is_later_member<T>(key) && value == by_default;
  } else {
    return false;
  }
}

template <JsonForm form, class T>
void append_struct(std::string& out, const T& value) {
  [[maybe_unused]] static const T by_default{};
  char separator = '{';
  for_each_member<T>([&](std::string_view key, auto member) {
    if (is_left_out<form, T>(key, value.*member, by_default.*member)) return;
    out += separator;
    separator = ',';
    ((out += '"') += key) += "\":";  // a member's name needs no escapes
    append_json<form>(out, value.*member);
  });
  if (separator == '{') out += '{';
  out += '}';
}

template <JsonForm form, class T>
void append_map(std::string& out, const T& map) {
  char separator = '{';
  for (const auto& [key, item] : map) {
    out += separator;
    separator = ',';
    append_json_string(out, key);
    out += ':';
    append_json<form>(out, item);
  }
  if (separator == '{') out += '{';
  out += '}';
}

template <JsonForm form, class T>
void append_list(std::string& out, const T& list) {
  out += '[';
  bool first = true;
  for (const auto& item : list) {
    if (!first) out += ',';
    first = false;
    append_json<form>(out, item);
  }
  out += ']';
}

template <JsonForm form, class T>
void append_number(std::string& out, T value) {
  constexpr bool is_quoted = std::is_floating_point_v<T> && form.quotes_fractions;
  char digits[32];
  const auto end = std::to_chars(digits, digits + sizeof digits, value).ptr;
  if (is_quoted) out += '"';
  out.append(digits, end);
  if (is_quoted) out += '"';
}

}  // namespace description

/// Members stand in the order of their description.
template <JsonForm form, class T>
void append_json(std::string& out, const T& value) {
  if constexpr (DescribedStruct<T>) {
    description::append_struct<form>(out, value);
  } else if constexpr (DescribedEnum<T>) {
    append_json_string(out, enum_name(value));
  } else if constexpr (DescribedVector<T>) {
    description::append_list<form>(out, value);
  } else if constexpr (DescribedMap<T>) {
    description::append_map<form>(out, value);
  } else if constexpr (DescribedOptional<T>) {
    if (value)
      append_json<form>(out, *value);
    else
      out += "null";
  } else if constexpr (std::is_same_v<T, bool>) {
    out += value ? "true" : "false";
  } else if constexpr (std::is_arithmetic_v<T>) {
    description::append_number<form>(out, value);
  } else {
    append_json_string(out, value);
  }
}

/// One line, no spaces.
template <JsonForm form = JsonForm{}, class T>
std::string to_json_text(const T& value) {
  std::string out;
  append_json<form>(out, value);
  return out;
}

}  // namespace tbx
