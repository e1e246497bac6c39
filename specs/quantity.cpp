#include "specs/quantity.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>

namespace tbx {
namespace {

constexpr std::int64_t largest_bytes = std::int64_t{1} << 50;

struct Unit {
  std::string_view name;
  std::int64_t bytes;
  bool decimal;
};

constexpr std::array units{
    Unit{"", 1, false},
    Unit{"Ki", 1024, false},
    Unit{"Mi", mebibyte, false},
    Unit{"Gi", gibibyte, false},
    Unit{"Ti", gibibyte * 1024, false},
    Unit{"k", 1000, true},
    Unit{"M", 1000000, true},
    Unit{"G", 1000000000, true},
    Unit{"T", 1000000000000, true},
    Unit{"kB", 1000, true},
    Unit{"MB", 1000000, true},
    Unit{"GB", 1000000000, true},
    Unit{"TB", 1000000000000, true},
};

/// What Kubernetes writes behind a number.
struct Suffix {
  std::string_view name;
  std::int64_t thousandths;
};

constexpr std::array suffixes{Suffix{"m", 1},
                              Suffix{"", 1'000},
                              Suffix{"k", 1'000'000},
                              Suffix{"M", 1'000'000'000},
                              Suffix{"G", 1'000'000'000'000},
                              Suffix{"T", 1'000'000'000'000'000},
                              Suffix{"Ki", 1'024'000},
                              Suffix{"Mi", mebibyte * 1'000},
                              Suffix{"Gi", gibibyte * 1'000},
                              Suffix{"Ti", gibibyte * 1'024'000}};

bool is_digit(char c) { return c >= '0' && c <= '9'; }

std::size_t digits_at(std::string_view text, std::size_t start) {
  std::size_t end = start;
  while (end < text.size() && is_digit(text[end])) ++end;
  return end - start;
}

std::int64_t number_of(std::string_view digits) {
  std::int64_t number = 0;
  for (char digit : digits) number = number * 10 + (digit - '0');
  return number;
}

/// The probably meant unit, if the written one differs only in case, in a space or in a final B.
std::string unit_hint(std::string_view number, std::string_view unit) {
  std::string plain;
  for (char c : unit) {
    if (c != ' ') plain += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  if (plain.ends_with("ib")) plain.pop_back();
  for (const Unit& known : units) {
    std::string name(known.name);
    std::ranges::transform(name, name.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    if (!name.empty() && name == plain) return fmt::format(": did you mean {}{}?", number, known.name);
  }
  return ": write it like 4Gi, 4096Mi or 4GB";
}

tl::unexpected<std::string> no_size(std::string_view text, std::string_view hint) {
  return tl::unexpected(fmt::format("\"{}\" is not a valid size{}", text.substr(0, 40), hint));
}

/// The bytes in `whole.fraction` units. Nothing, if they are too many or not a whole number.
std::optional<std::int64_t> scale(std::int64_t whole, std::string_view fraction, const Unit& unit) {
  if (whole > largest_bytes / unit.bytes) return std::nullopt;
  std::int64_t divisor = 1;
  for (std::size_t i = 0; i < fraction.size(); ++i) divisor *= 10;
  const std::int64_t part = number_of(fraction) * unit.bytes;
  if (part % divisor != 0) return std::nullopt;
  return whole * unit.bytes + part / divisor;
}

/// A number without a unit means bytes. Other tools count memory in MiB and disks in GiB without a unit, so a small
/// number is a mistake.
std::optional<std::string> too_few_bytes(std::string_view text, std::int64_t most_gibibytes) {
  constexpr std::int64_t fewest = 256 * mebibyte;
  const std::size_t digits = digits_at(text, 0);
  const bool is_number = digits > 0 && digits <= 9 && text.find_first_not_of("0123456789.") == std::string_view::npos;
  const std::int64_t whole = is_number ? number_of(text.substr(0, digits)) : 0;
  if (!is_number || whole >= fewest || text == "0") return std::nullopt;
  const std::string_view unit = whole < most_gibibytes ? "Gi" : whole < mebibyte ? "Mi" : "Ki";
  return fmt::format("\"{0}\" means bytes: did you mean {0}{1}?", text, unit);
}

std::int64_t round_up(std::int64_t value, std::int64_t step) { return (value + step - 1) / step * step; }

}  // namespace

tl::expected<Quantity, std::string> parse_quantity(std::string_view text) {
  const std::size_t whole_digits = digits_at(text, 0);
  if (whole_digits == 0 || whole_digits > 16) return no_size(text, ": write it like 4Gi, 4096Mi or 4GB");
  std::size_t end = whole_digits;
  std::string_view fraction;
  if (end < text.size() && text[end] == '.') {
    fraction = text.substr(end + 1, digits_at(text, end + 1));
    if (fraction.empty() || fraction.size() > 4) return no_size(text, ": write it like 4Gi, 4096Mi or 4GB");
    end += 1 + fraction.size();
  }
  const std::string_view name = text.substr(end);
  const auto unit = std::ranges::find(units, name, &Unit::name);
  if (unit == units.end()) return no_size(text, unit_hint(text.substr(0, end), name));
  const auto bytes = scale(number_of(text.substr(0, whole_digits)), fraction, *unit);
  if (!bytes) return no_size(text, ": it is too large, or not a whole number of bytes");
  return Quantity{*bytes, unit->decimal};
}

tl::expected<std::int64_t, std::string> parse_memory_mib(std::string_view text) {
  constexpr std::int64_t most_gibibytes = 128;
  if (auto few = too_few_bytes(text, most_gibibytes)) return tl::unexpected(*std::move(few));
  const auto quantity = parse_quantity(text);
  if (!quantity) return tl::unexpected(quantity.error());
  if (quantity->decimal_unit) return round_up(quantity->bytes, 2 * mebibyte) / mebibyte;
  if (quantity->bytes % (2 * mebibyte) == 0) return quantity->bytes / mebibyte;
  return tl::unexpected(
      fmt::format("\"{}\" is not an even number of MiB, which Hyper-V needs: the next larger size is {}Mi", text,
                  round_up(quantity->bytes, 2 * mebibyte) / mebibyte));
}

std::string memory_text(std::int64_t mib) {
  constexpr std::int64_t in_one_gib = gibibyte / mebibyte;
  return mib % in_one_gib == 0 ? fmt::format("{}Gi", mib / in_one_gib) : fmt::format("{}Mi", mib);
}

tl::expected<std::int64_t, std::string> parse_disk_gib(std::string_view text) {
  constexpr std::int64_t most_gibibytes = 10000;
  if (auto few = too_few_bytes(text, most_gibibytes)) return tl::unexpected(*std::move(few));
  const auto quantity = parse_quantity(text);
  if (!quantity) return tl::unexpected(quantity.error());
  if (quantity->decimal_unit || quantity->bytes % gibibyte == 0) return round_up(quantity->bytes, gibibyte) / gibibyte;
  return tl::unexpected(fmt::format("\"{}\" is not a whole number of GiB: the next larger size is {}Gi", text,
                                    round_up(quantity->bytes, gibibyte) / gibibyte));
}

std::optional<std::int64_t> thousandths_of(std::string_view number) {
  constexpr std::int64_t largest = std::int64_t{9} << 59;  // leaves room for the fraction
  constexpr std::size_t most_digits = 16;
  constexpr std::size_t most_of_fraction = 3;
  if (number.starts_with('-')) {
    const auto opposite = thousandths_of(number.substr(1));
    return opposite ? std::optional(-*opposite) : std::nullopt;
  }
  const std::size_t digits = digits_at(number, 0);
  std::size_t end = digits;
  std::string_view fraction;
  if (end < number.size() && number[end] == '.') {
    fraction = number.substr(end + 1, digits_at(number, end + 1));
    if (fraction.empty() || fraction.size() > most_of_fraction) return {};
    end += 1 + fraction.size();
  }
  const auto* const suffix = std::ranges::find(suffixes, number.substr(end), &Suffix::name);
  if (digits == 0 || digits > most_digits || suffix == suffixes.end()) return {};
  const std::int64_t whole = number_of(number.substr(0, digits));
  std::int64_t divisor = 1;
  for (std::size_t i = 0; i < fraction.size(); ++i) divisor *= 10;
  const std::int64_t parts = number_of(fraction) * suffix->thousandths;
  if (whole > largest / suffix->thousandths || parts % divisor != 0) return {};
  return whole * suffix->thousandths + parts / divisor;
}

std::optional<std::int64_t> thousandths_in_json(std::string_view json) {
  const bool is_text = json.size() > 2 && json.starts_with('"') && json.ends_with('"');
  return thousandths_of(is_text ? json.substr(1, json.size() - 2) : json);
}

std::string number_of_thousandths(std::int64_t thousandths) {
  constexpr std::int64_t one = 1000;
  return thousandths % one == 0 ? fmt::format("{}", thousandths / one) : fmt::format("{}m", thousandths);
}

tl::expected<int, std::string> parse_duration_seconds(std::string_view text) {
  constexpr std::int64_t a_day = 86400;
  const auto no_duration = [text](std::string_view why) {
    return tl::unexpected(fmt::format("\"{}\" {}: write it like 90s, 10m or 1h30m", text.substr(0, 40), why));
  };
  std::int64_t seconds = 0;
  std::int64_t last_unit = a_day;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t digits = digits_at(text, at);
    if (digits == 0 || digits > 6 || at + digits == text.size()) return no_duration("is not a duration");
    const char name = text[at + digits];
    const std::int64_t unit = name == 'h' ? 3600 : name == 'm' ? 60 : name == 's' ? 1 : 0;
    if (unit == 0 || unit >= last_unit) return no_duration("is not a duration");
    seconds += number_of(text.substr(at, digits)) * unit;
    last_unit = unit;
    at += digits + 1;
  }
  if (seconds == 0) return no_duration(text.empty() ? "is not a duration" : "is zero");
  if (seconds > a_day) return no_duration("is longer than the maximum of 24h");
  return static_cast<int>(seconds);
}

}  // namespace tbx
