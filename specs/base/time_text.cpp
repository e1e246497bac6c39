#include "specs/base/time_text.h"

#include <array>
#include <charconv>
#include <chrono>

#include <fmt/format.h>

namespace tbx {
namespace {

constexpr std::string_view form = "0000-00-00T00:00:00Z";

/// The six numbers in `text`, from year to second. Empty if `text` does not match `form`.
std::optional<std::array<int, 6>> numbers_in(std::string_view text) {
  if (text.size() != form.size()) return {};
  for (std::size_t i = 0; i < form.size(); ++i) {
    const bool is_digit = text[i] >= '0' && text[i] <= '9';
    if (form[i] == '0' ? !is_digit : text[i] != form[i]) return {};
  }
  std::array<int, 6> numbers{};
  std::size_t begin = 0;
  for (int& number : numbers) {
    const std::size_t end = text.find_first_not_of("0123456789", begin);
    std::from_chars(text.data() + begin, text.data() + end, number);
    begin = end + 1;
  }
  return numbers;
}

}  // namespace

std::string time_text(std::int64_t seconds) {
  using namespace std::chrono;
  const sys_seconds moment{std::chrono::seconds(seconds)};
  const auto midnight = floor<days>(moment);
  const year_month_day date(midnight);
  const hh_mm_ss time(moment - midnight);
  return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), time.hours().count(),
                     time.minutes().count(), time.seconds().count());
}

std::string day_text(std::int64_t seconds) {
  return time_text(seconds).substr(0, std::string_view("2026-12-24").size());
}

std::string minute_text(std::int64_t seconds) {
  constexpr std::size_t day_length = 10;
  constexpr std::size_t time_length = 5;
  const std::string time = time_text(seconds);
  return fmt::format("{} {} UTC", time.substr(0, day_length), time.substr(day_length + 1, time_length));
}

std::optional<std::int64_t> time_from_text(std::string_view text) {
  using namespace std::chrono;
  const auto numbers = numbers_in(text);
  if (!numbers) return {};
  const auto [year_number, month_number, day_number, hour, minute, second] = *numbers;
  const year_month_day date{year(year_number), month(static_cast<unsigned>(month_number)),
                            day(static_cast<unsigned>(day_number))};
  constexpr int last_hour = 23;
  constexpr int last_minute = 59;
  constexpr int leap_second = 60;
  if (!date.ok() || hour > last_hour || minute > last_minute || second > leap_second) return {};
  const auto moment = sys_days(date) + hours(hour) + minutes(minute) + seconds(second);
  return duration_cast<seconds>(moment.time_since_epoch()).count();
}

}  // namespace tbx
