// Formats and parses times as documents store them: "2026-12-24T11:29:00Z".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tbx {

inline constexpr std::int64_t day_seconds = std::int64_t{24} * 60 * 60;

/// `seconds` counts from 1970, and must fall in the years 0 to 9999.
std::string time_text(std::int64_t seconds);

/// The date alone, in UTC: "2026-12-24".
std::string day_text(std::int64_t seconds);

/// The time to the minute, for people: "2026-12-24 11:29 UTC".
std::string minute_text(std::int64_t seconds);

/// The inverse of `time_text`. Empty if the text is not a valid time in that form.
std::optional<std::int64_t> time_from_text(std::string_view text);

}  // namespace tbx
