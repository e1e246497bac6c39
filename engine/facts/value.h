// The value of a field, with its unit. A value becomes text only when it leaves the program.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "specs/quantity.h"

namespace tbx {

/// The field has no value: null in JSON.
struct Unset {
  bool operator==(const Unset&) const = default;
};

/// The value of a field that stands for a whole thing, such as a Node or a line of the hosts file.
enum class Existence { absent, present };

/// In JSON, a size is a number, and the name of its field ends with the unit: `"memoryMiB": 4096`.
enum class SizeUnit { mebibytes, gibibytes };

struct Size {
  std::int64_t bytes = 0;
  SizeUnit unit = SizeUnit::mebibytes;  ///< the unit that JSON uses
  bool operator==(const Size&) const = default;
};

constexpr Size in_mebibytes(std::int64_t count) { return {count * mebibyte, SizeUnit::mebibytes}; }
constexpr Size in_gibibytes(std::int64_t count) { return {count * gibibyte, SizeUnit::gibibytes}; }

/// All other JSON: lists, objects, fractions.
struct JsonText {
  std::string text;
  bool operator==(const JsonText&) const = default;
};

using Value = std::variant<Unset, Existence, bool, std::int64_t, Size, std::string, JsonText>;

inline bool is_unset(const Value& value) { return std::holds_alternative<Unset>(value); }
inline bool is_absent(const Value& value) { return value == Value(Existence::absent); }

/// Parses a value so that `json_of` returns the same text. A stored size is read as a number, an existence as a text.
Value value_of_json(std::string_view json);

std::string json_of(const Value& value);

/// Formats a value for people: plain words without quotes, sizes as in the file, and "(none)" for `Unset`.
std::string value_text(const Value& value);

/// The field's name in JSON, which depends on its values: "memory" becomes "memoryMiB" if they are sizes.
std::string json_field(std::string_view field, const Value& from, const Value& to);

}  // namespace tbx
