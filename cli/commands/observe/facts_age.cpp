#include "cli/commands/observe/facts_age.h"

#include <fmt/format.h>

#include "providers/support/process/clock.h"
#include "specs/base/text_layout.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

constexpr std::int64_t minute = 60;
constexpr std::int64_t hour = 60 * minute;
constexpr std::int64_t day = 24 * hour;

/// Says the age in the largest unit that fits at least twice. `seconds` may be negative if a clock is wrong.
std::string rough_age(std::int64_t seconds) {
  const auto in = [&](std::int64_t unit, std::string_view name) {
    return counted(static_cast<std::size_t>(seconds / unit), name) + " ago";
  };
  if (seconds < 2 * minute) return "just now";
  if (seconds < 2 * hour) return in(minute, "minute");
  return seconds < 2 * day ? in(hour, "hour") : in(day, "day");
}

}  // namespace

std::string time_now() { return time_text(seconds_now()); }

std::string age_of_facts(const std::string& taken_at, const std::string& now) {
  const auto taken = time_from_text(taken_at);
  const auto present = time_from_text(now);
  if (!taken || !present) return {};
  return fmt::format("{} ({})", rough_age(*present - *taken), minute_text(*taken));
}

}  // namespace tbx
